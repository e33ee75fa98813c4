package io.chronik.console.usage;

import io.chronik.metadata.TopicImage;
import io.chronik.server.usage.NodeUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;

/// Adds up what the leaders of partitions have reported at one time. A sum that lacks a partition is unknown.
public final class LeaderReports {
    private record Replica(int node, Uuid topicId, int partition) {}

    private record Counter(String unit, Uuid topicId, int firstPartition, int endPartition, long generation) {}

    private final Map<Replica, NodeUsage.Led> reports = new HashMap<>();
    private final long timeMs;
    private final Rates rates;
    private final boolean showsBytes;

    public LeaderReports(Map<Integer, NodeUsage> byNode, long timeMs, Rates rates, boolean showsBytes) {
        for (var node : byNode.entrySet())
            for (NodeUsage.Led led : node.getValue().led())
                reports.put(new Replica(node.getKey(), led.topicId(), led.partition()), led);
        this.timeMs = timeMs;
        this.rates = rates;
        this.showsBytes = showsBytes;
    }

    public LogUsage ofTopic(TopicImage topic) {
        return sum(topic, 0, topic.partitions().size());
    }

    public List<LogUsage> ofPartitions(TopicImage topic) {
        return IntStream.range(0, topic.partitions().size())
                .mapToObj(index -> sum(topic, index, index + 1))
                .toList();
    }

    private LogUsage sum(TopicImage topic, int first, int end) {
        long records = 0;
        long endOffsets = 0;
        long sizeBytes = 0;
        long generation = 0;
        for (int index = first; index < end; index++) {
            NodeUsage.Led led =
                    reports.get(new Replica(topic.partitions().get(index).leader(), topic.id(), index));
            if (led == null) return LogUsage.UNKNOWN;
            records += Math.max(0, led.endOffset() - led.startOffset());
            endOffsets += led.endOffset();
            sizeBytes += led.sizeBytes();
            generation = 31 * generation + led.generation();
        }
        Double recordsIn = rates.perSecond(new Counter("records", topic.id(), first, end, 0), endOffsets, timeMs);
        if (!showsBytes) return new LogUsage(records, null, recordsIn, null);
        Double bytesIn = rates.perSecond(new Counter("bytes", topic.id(), first, end, generation), sizeBytes, timeMs);
        return new LogUsage(records, sizeBytes, recordsIn, bytesIn);
    }
}
