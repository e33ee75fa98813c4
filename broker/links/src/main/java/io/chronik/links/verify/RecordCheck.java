package io.chronik.links.verify;

import io.chronik.admin.link.verify.ClusterReader;
import io.chronik.admin.link.verify.ClusterReader.Topic;
import io.chronik.admin.link.verify.DirectReader;
import io.chronik.admin.link.verify.RecordComparison;
import io.chronik.admin.link.verify.RecordComparison.Mismatch;
import io.chronik.admin.link.verify.RecordComparison.Removals;
import io.chronik.api.client.Impersonation;
import io.chronik.api.client.InternalClient;
import io.chronik.links.mirror.MirrorFailure;
import io.chronik.links.source.SourceConfig;
import io.chronik.links.source.SourceErrors;
import io.chronik.links.source.SourceFailure;
import io.chronik.metadata.link.Mirror;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;

/// Compares every record of mirrors with their source. A later attempt at a promotion continues where an
/// earlier one has left each partition. One thread uses it.
public final class RecordCheck {
    private final InternalClient client;
    private final Map<TopicIdPartition, Long> comparedEnds = new HashMap<>();

    public RecordCheck(InternalClient client) {
        this.client = client;
    }

    /// Blocks. Returns the first difference of each mirror that has one.
    ///
    /// @param beforeFetch may throw to end the comparison
    /// @throws Failure if either side cannot be read
    public Map<Mirror, String> differences(SourceConfig config, List<Mirror> mirrors, Runnable beforeFetch) {
        Map<Mirror, String> differences = new HashMap<>();
        if (mirrors.isEmpty()) return differences;
        return withReaders(config, beforeFetch, (source, here) -> {
            for (Mirror mirror : mirrors)
                difference(mirror, new Sides(source, here, mirror.topic()))
                        .ifPresent(text -> differences.put(mirror, text));
            return differences;
        });
    }

    /// Like [#differences], for a partition with gaps. A difference must show twice, because a key can be
    /// erased on both sides while they are read. It fails unless both are stable up to `minEndOffset`.
    public Optional<Mismatch> difference(
            SourceConfig config, TopicPartition partition, long minEndOffset, Runnable beforeFetch) {
        return withReaders(config, beforeFetch, (source, here) -> {
            Optional<Mismatch> earlier = Optional.empty();
            while (true) {
                Sides sides = new Sides(source, here, partition.topic());
                if (sides.endOffset(partition.partition()) < minEndOffset)
                    throw new Failure("the last stable offset is still below " + minEndOffset);
                Optional<Mismatch> found = sides.compare(partition.partition(), 0, new Removals(true, false));
                if (found.isEmpty() || found.equals(earlier)) return found;
                earlier = found;
            }
        });
    }

    private <T> T withReaders(
            SourceConfig config, Runnable beforeFetch, BiFunction<ClusterReader, ClusterReader, T> use) {
        Map<String, Object> properties = client.clientProperties(Impersonation.OF_NODE);
        try (SourceReaders source = new SourceReaders(config, beforeFetch);
                Admin admin = Admin.create(properties);
                NodeClient nodes = new NodeClient(properties)) {
            return use.apply(source.reader(), DirectReader.ofMirror(admin, nodes));
        } catch (Failure | SourceFailure | KafkaException failure) {
            throw new Failure(SourceErrors.describe(failure, config));
        }
    }

    private Optional<String> difference(Mirror mirror, Sides sides) {
        for (int index = 0; index < sides.partitionCount(); index++) {
            var id = new TopicIdPartition(mirror.topicId(), index, mirror.topic());
            // What an earlier attempt has found equal may have been compacted here since.
            if (sides.compactsOnlyHere()) comparedEnds.remove(id);
            Optional<Mismatch> mismatch = sides.compare(index, comparedEnds.getOrDefault(id, 0L), sides.removals());
            if (mismatch.isPresent())
                return mismatch.map(first -> MirrorFailure.differs(id.partition(), first.offset(), first.reason()));
            comparedEnds.put(id, sides.endOffset(index));
        }
        return Optional.empty();
    }

    /// Makes the next attempt compare these topics from their start.
    public void forget(Set<Uuid> topicIds) {
        comparedEnds.keySet().removeIf(id -> topicIds.contains(id.topicId()));
    }

    /// The records below this offset are equal.
    public long comparedEnd(Mirror mirror, int partition) {
        return comparedEnds.getOrDefault(new TopicIdPartition(mirror.topicId(), partition, mirror.topic()), 0L);
    }

    /// A topic at the source and here, with the offsets that they had when this was created.
    private record Sides(ClusterReader source, ClusterReader here, String name, Topic copy, Topic original) {
        Sides(ClusterReader source, ClusterReader here, String name) {
            this(source, here, name, topic(here, name), topic(source, name));
        }

        int partitionCount() {
            return Math.min(original.partitions().size(), copy.partitions().size());
        }

        long endOffset(int index) {
            return Math.min(
                    original.partitions().get(index).stable(),
                    copy.partitions().get(index).stable());
        }

        boolean compactsOnlyHere() {
            return copy.compacts() && !original.mayCompact();
        }

        Removals removals() {
            return new Removals(original.mayCompact() || copy.compacts(), original.mayCompact(), false);
        }

        Optional<Mismatch> compare(int index, long fromOffset, Removals removals) {
            return new RecordComparison(source, here, new TopicPartition(name, index), removals)
                    .compare(Math.max(original.partitions().get(index).start(), fromOffset), endOffset(index))
                    .mismatch();
        }

        private static Topic topic(ClusterReader side, String name) {
            Topic topic = side.topics(List.of(name)).get(name);
            if (topic == null) throw new Failure("the topic " + name + " is gone");
            return topic;
        }
    }
}
