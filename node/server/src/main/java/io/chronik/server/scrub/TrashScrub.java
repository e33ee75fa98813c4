package io.chronik.server.scrub;

import io.chronik.log.ClosedLogCheck;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.DamagedRange;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.protocol.scrub.ScrubStatus.Damage;
import io.chronik.replication.ReadOnlyReplica;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The part of a [ScrubPass] that reads this node's replicas of deleted topics. Their logs are closed on all nodes,
/// so damage is reported, and repaired when the topic is restored. The pass's thread reads; any may use the findings.
final class TrashScrub {
    private static final Logger LOG = LoggerFactory.getLogger(TrashScrub.class);

    private record Reading(TopicIdPartition id, long deletedMs, ClosedLogCheck check) {}

    private record Finding(TopicIdPartition id, DamagedRange range) {}

    private final int nodeId;
    private final PartitionRegistry registry;
    private final Supplier<ClusterImage> image;
    private final Queue<Finding> findings = new ConcurrentLinkedQueue<>();
    private @Nullable Reading reading;

    TrashScrub(int nodeId, PartitionRegistry registry, Supplier<ClusterImage> image) {
        this.nodeId = nodeId;
        this.registry = registry;
        this.image = image;
    }

    /// The replicas by the ids of their directories, which keep a former one if this node was down during a restore.
    List<TopicIdPartition> replicas() {
        var trash = image.get().trash();
        List<TopicIdPartition> replicas = new ArrayList<>();
        for (TrashedTopic topic : trash.topics().values()) {
            List<Uuid> ids = new ArrayList<>(trash.formerIds(topic.id()));
            ids.add(topic.id());
            for (Uuid id : ids) {
                for (int index = 0; index < topic.partitions().size(); index++) {
                    if (registry.closed().hadRecords(id, index))
                        replicas.add(new TopicIdPartition(id, index, topic.name()));
                }
            }
        }
        return replicas;
    }

    /// Verifies about `maxBytes` from `offset` on. Empty at the replica's end, and if it is not in the trash.
    Optional<LogView.Verified> verify(TopicIdPartition id, long offset, int maxBytes) {
        TrashedTopic topic = trashed(id).orElse(null);
        Reading current = reading;
        reading = null;
        if (topic == null) return Optional.empty();
        if (current == null || !current.id.equals(id) || current.deletedMs != topic.deletedMs()) {
            if (!registry.settled().isDone())
                throw LogFailure.of(id.toString(), new IOException("the replica may still be closing"));
            current = new Reading(id, topic.deletedMs(), registry.closed().check(id));
        }
        if (offset >= current.check.endOffset()) {
            conclude(current);
            return Optional.empty();
        }
        LogView.Verified step = current.check.verify(offset, maxBytes);
        reading = current;
        return Optional.of(step);
    }

    private void conclude(Reading done) {
        List<DamagedRange> damage = done.check.damage();
        if (damage.isEmpty()) return;
        // A full disk may have made the topic give up its uploaded segments meanwhile.
        long startOffset = registry.closed().check(done.id).startOffset();
        for (DamagedRange range : damage) {
            if (range.toOffset() <= startOffset) continue;
            findings.add(new Finding(done.id, range));
            LOG.atError()
                    .addKeyValue("partition", done.id)
                    .addKeyValue("fromOffset", range.fromOffset())
                    .addKeyValue("toOffset", range.toOffset())
                    .log("log is damaged in the trash: it is repaired when its topic is restored");
        }
    }

    private Optional<TrashedTopic> trashed(TopicIdPartition id) {
        var trash = image.get().trash();
        return trash.topic(trash.currentId(id.topicId()));
    }

    List<Damage> damage() {
        return findings.stream()
                .flatMap(found -> trashed(found.id).stream()
                        .map(topic -> new Damage(
                                nodeId,
                                topic.name(),
                                found.id.partition(),
                                found.range.fromOffset(),
                                Math.max(found.range.fromOffset(), found.range.toOffset() - 1),
                                Damage.TRASHED)))
                .toList();
    }

    /// Reads the damage of restored topics again, which starts its repair. Blocks.
    void repairRestored() {
        ClusterImage now = image.get();
        for (Finding found : List.copyOf(findings)) {
            ReadOnlyReplica partition = now.topic(now.trash().currentId(found.id.topicId()))
                    .flatMap(topic ->
                            registry.readOnly(new TopicIdPartition(topic.id(), found.id.partition(), topic.name())))
                    .orElse(null);
            if (partition == null) continue;
            findings.remove(found);
            var _ = partition.view().log().verify(found.range.fromOffset(), found.range.toOffset(), 1, (_, _) -> {});
        }
    }
}
