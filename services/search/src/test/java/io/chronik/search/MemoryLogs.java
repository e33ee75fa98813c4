package io.chronik.search;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.api.history.LeaderState;
import io.chronik.api.history.LogFacts;
import io.chronik.search.protocol.LogSource;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;

/// The facts of logs that have one leader for ever, and lose records only at their start.
public record MemoryLogs(TopicSource topics) implements LogSource {
    @Override
    public List<LogFacts> facts(Uuid topicId, List<Integer> partitions) {
        return topics.topics().stream()
                .filter(topic -> topic.id().equals(topicId))
                .flatMap(topic -> topics.ranges(topic, partitions).stream().map(range -> facts(topic, range)))
                .toList();
    }

    private static LogFacts facts(ScannedTopic topic, PartitionRange log) {
        var epochs = List.of(new LeaderState.EpochStart(0, 0));
        var leader = new LeaderState(
                log.partition(),
                0,
                log.start(),
                log.end(),
                log.end(),
                0,
                -1,
                Optional.of(0L),
                epochs,
                Optional.empty());
        return new LogFacts(topic.id(), topic.name(), List.of(), leader, -1, Optional.empty(), List.of());
    }
}
