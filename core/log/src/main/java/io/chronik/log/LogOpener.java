package io.chronik.log;

import io.chronik.log.config.LogSettings;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.producer.ProducerStates;
import io.chronik.log.recovery.LogRecovery;
import io.chronik.log.segment.DamagedRanges;
import io.chronik.log.segment.IndexFiles;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.SegmentIndexes;
import io.chronik.log.segment.UnconfirmedEpochs;
import java.io.IOException;
import java.util.function.Consumer;
import org.apache.kafka.common.TopicIdPartition;

/// Recovers one log and assembles its parts. `highWatermark` is the checkpointed one, or 0.
final class LogOpener {
    private LogOpener() {}

    static SegmentedLog open(
            TopicIdPartition id,
            LogServices services,
            LogSettings settings,
            long highWatermark,
            long nowMs,
            Consumer<PartitionLog> onClosed)
            throws IOException {
        PartitionDirectory directory = new PartitionDirectory(services.disk(), services.partitions(), id);
        return open(directory, new DamagedRanges(id, true), services, settings, highWatermark, nowMs, onClosed);
    }

    static SegmentedLog open(
            PartitionDirectory directory,
            DamagedRanges damage,
            LogServices services,
            LogSettings settings,
            long highWatermark,
            long nowMs,
            Consumer<PartitionLog> onClosed)
            throws IOException {

        IndexFiles indexFiles = new IndexFiles(services.disk(), directory);
        SegmentIndexes indexes = new SegmentIndexes(services.indexes(), indexFiles, damage, settings);
        LogFiles files = new LogFiles(
                services.disk(),
                directory,
                services.openFiles(),
                indexes,
                damage,
                new UnconfirmedEpochs(services.disk(), directory),
                services.pacer(),
                services.space(),
                services.format()::get,
                new Object());
        ProducerStates producers = new ProducerStates(services.options().maxProducersPerPartition());
        LogRecovery recovery = new LogRecovery(files, settings, producers, services.foundDurable(), nowMs);
        LogRecovery.Recovered recovered = recovery.run(
                services.closedLogs().take(directory.topicId(), directory.partition()),
                settings.durability() == LogSettings.Durability.FSYNC ? highWatermark : 0);
        return new SegmentedLog(new LogContext(services, files), settings, recovered, onClosed, nowMs);
    }
}
