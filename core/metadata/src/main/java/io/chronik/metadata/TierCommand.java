package io.chronik.metadata;

import io.chronik.metadata.tier.ClusterRestore;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.metadata.tier.TiersImage;
import io.chronik.metadata.tier.TopicOrigin;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.Uuid;

/// Changes to what the metadata knows about the object store. All require at least [MetadataVersions#TIERS].
public sealed interface TierCommand extends Command {
    /// Replaces a partition's remote log. A restore sets it before it creates the topic, so that no replica leads
    /// without it.
    record SetRemoteLog(Uuid topicId, int partition, RemoteLog log) implements TierCommand {}

    record SetStoreClaim(StoreClaim claim) implements TierCommand {}

    record SetClusterRestore(ClusterRestore restore) implements TierCommand {}

    /// Precedes the creation of the topic.
    record SetTopicOrigin(Uuid topicId, TopicOrigin origin) implements TierCommand {}

    default TiersImage applyTo(TiersImage image) {
        return switch (this) {
            case SetRemoteLog set -> image.with(set.topicId, set.partition, set.log);
            case SetStoreClaim(StoreClaim claim) -> image.with(claim);
            case SetClusterRestore(ClusterRestore restore) ->
                image.with(image.restores().with(restore));
            case SetTopicOrigin set -> image.with(image.restores().with(set.topicId, set.origin));
        };
    }

    /// Emits the commands that rebuild `image`, in an order that depends only on its content.
    static void snapshot(TiersImage image, Consumer<Command> out) {
        image.claim().ifPresent(claim -> out.accept(new SetStoreClaim(claim)));
        image.restores().cluster().ifPresent(restore -> out.accept(new SetClusterRestore(restore)));
        new TreeMap<>(image.restores().topics()).forEach((id, origin) -> out.accept(new SetTopicOrigin(id, origin)));
        new TreeMap<>(image.logs())
                .forEach((topicId, logs) -> new TreeMap<>(logs)
                        .forEach((partition, log) -> out.accept(new SetRemoteLog(topicId, partition, log))));
    }
}
