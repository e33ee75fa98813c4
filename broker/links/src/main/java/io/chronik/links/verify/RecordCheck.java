package io.chronik.links.verify;

import io.chronik.admin.link.verify.ClusterReader;
import io.chronik.admin.link.verify.DirectReader;
import io.chronik.admin.link.verify.LogComparison;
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
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.requests.FetchResponse;

/// Compares every record of mirrors with their source, for a promotion. A later attempt continues where an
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
        Map<String, Object> properties = client.clientProperties(Impersonation.OF_NODE);
        try (SourceSession source = new SourceSession(config, beforeFetch);
                Admin admin = Admin.create(properties);
                NodeClient nodes = new NodeClient(properties)) {
            ClusterReader here =
                    new DirectReader(admin, (node, request) -> nodes.send(node, request, FetchResponse.class));
            for (Mirror mirror : mirrors)
                difference(mirror, source.reader(), here).ifPresent(text -> differences.put(mirror, text));
        } catch (Failure | SourceFailure | KafkaException failure) {
            throw new Failure(SourceErrors.describe(failure, config));
        }
        return differences;
    }

    private Optional<String> difference(Mirror mirror, ClusterReader source, ClusterReader here) {
        ClusterReader.Topic copy = topic(here, mirror);
        ClusterReader.Topic original = topic(source, mirror);
        var removals = new LogComparison.Removals(
                original.compacts() || original.settings().isEmpty() || copy.compacts(), false);
        for (int index = 0;
                index < Math.min(original.partitions().size(), copy.partitions().size());
                index++) {
            var id = new TopicIdPartition(mirror.topicId(), index, mirror.topic());
            ClusterReader.LogOffsets there = original.partitions().get(index);
            long end = Math.min(there.stable(), copy.partitions().get(index).stable());
            var mismatch = new LogComparison(source, here, id.topicPartition(), removals)
                    .compare(Math.max(there.start(), comparedEnds.getOrDefault(id, 0L)), end)
                    .mismatch();
            if (mismatch.isPresent())
                return mismatch.map(first -> MirrorFailure.differs(id.partition(), first.offset(), first.reason()));
            comparedEnds.put(id, end);
        }
        return Optional.empty();
    }

    /// The records below this offset are equal.
    public long comparedEnd(Mirror mirror, int partition) {
        return comparedEnds.getOrDefault(new TopicIdPartition(mirror.topicId(), partition, mirror.topic()), 0L);
    }

    private static ClusterReader.Topic topic(ClusterReader side, Mirror mirror) {
        ClusterReader.Topic topic = side.topics(List.of(mirror.topic())).get(mirror.topic());
        if (topic == null) throw new Failure("the topic " + mirror.topic() + " is gone");
        return topic;
    }
}
