package io.chronik.server.recovery;

import io.chronik.log.PartitionLog;
import io.chronik.log.read.LogView;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.recovery.Survivor;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.apache.kafka.common.TopicIdPartition;

/// Describes a survivor's logs to the [RecoveryPlanner].
public final class LogSurvey {
    private LogSurvey() {}

    /// Opens each log that `image` knows, which runs its crash recovery.
    public static Survivor of(SurvivorLogs logs, ClusterImage image) {
        logs.adoptCurrentIds(image);
        Map<TopicIdPartition, Survivor.Log> found = new HashMap<>();
        for (TopicImage topic : new TreeMap<>(image.topicsByName()).values()) {
            for (int index = 0; index < topic.partitions().size(); index++) {
                TopicIdPartition id = new TopicIdPartition(topic.id(), index, topic.name());
                long committed = logs.store().writtenHighWatermark(id);
                if (committed == 0 && !logs.store().exists(id)) continue;
                try (PartitionLog log = logs.open(id)) {
                    found.put(id, describe(log.view(), committed));
                }
            }
        }
        return new Survivor(logs.nodeId(), logs.directoryId(), found);
    }

    private static Survivor.Log describe(LogView log, long committed) {
        List<Survivor.OpenTransaction> open = log.producers().stream()
                .filter(producer -> producer.transactionStart() >= 0)
                .map(producer -> new Survivor.OpenTransaction(
                        producer.producerId(),
                        producer.producerEpoch(),
                        producer.coordinatorEpoch(),
                        producer.transactionStart()))
                .toList();
        int lastEpoch = log.endOffset() > log.startOffset()
                ? log.epochAt(log.endOffset() - 1).orElse(-1)
                : log.lastEpoch();
        boolean damaged = log.damaged() || committed > log.endOffset();
        NavigableMap<Long, Integer> epochs = new TreeMap<>();
        log.epochs().starts().forEach(start -> epochs.put(start.startOffset(), start.epoch()));
        return new Survivor.Log(log.startOffset(), log.endOffset(), lastEpoch, damaged, open, epochs);
    }

    /// How many partitions have files here that no topic of `image` accounts for.
    static int unknownCount(SurvivorLogs logs, ClusterImage image) {
        return (int) logs.store().stored().stream()
                .filter(stored -> image.partition(new TopicIdPartition(stored.topicId(), stored.partition(), ""))
                        .isEmpty())
                .count();
    }
}
