package io.chronik.metadata.tier;

import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;

/// The object store in the metadata. Immutable. A topic in the trash keeps its remote logs.
///
/// @param logs by topic id and partition
public record TiersImage(
        PMap<Uuid, PMap<Integer, RemoteLog>> logs, Optional<StoreClaim> claim, RestoresImage restores) {
    public static final TiersImage EMPTY = new TiersImage(HashTreePMap.empty(), Optional.empty(), RestoresImage.EMPTY);

    /// [RemoteLog#NONE] if the partition has never been copied.
    public RemoteLog remoteLog(Uuid topicId, int partition) {
        PMap<Integer, RemoteLog> ofTopic = logs.get(topicId);
        return ofTopic == null ? RemoteLog.NONE : ofTopic.getOrDefault(partition, RemoteLog.NONE);
    }

    /// The generation of the claim, or 0 if there is none.
    public long generation() {
        return claim.map(StoreClaim::generation).orElse(0L);
    }

    public TiersImage with(Uuid topicId, int partition, RemoteLog log) {
        PMap<Integer, RemoteLog> ofTopic = logs.getOrDefault(topicId, HashTreePMap.empty());
        return withLogs(logs.plus(topicId, ofTopic.plus(partition, log)));
    }

    public TiersImage with(StoreClaim changed) {
        return new TiersImage(logs, Optional.of(changed), restores);
    }

    public TiersImage with(RestoresImage changed) {
        return new TiersImage(logs, claim, changed);
    }

    public TiersImage withoutTopic(Uuid topicId) {
        return logs.containsKey(topicId) || restores.topics().containsKey(topicId)
                ? withLogs(logs.minus(topicId)).with(restores.withoutTopic(topicId))
                : this;
    }

    /// A topic is restored from the trash, possibly with a new id.
    public TiersImage moved(Uuid topicId, Uuid newId) {
        PMap<Integer, RemoteLog> ofTopic = logs.get(topicId);
        return ofTopic == null
                ? this
                : withLogs(logs.minus(topicId).plus(newId, ofTopic)).with(restores.moved(topicId, newId));
    }

    private TiersImage withLogs(PMap<Uuid, PMap<Integer, RemoteLog>> changed) {
        return new TiersImage(changed, claim, restores);
    }
}
