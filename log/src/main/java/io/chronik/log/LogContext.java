package io.chronik.log;

import io.chronik.log.disk.Disk;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.segment.DamagedRanges;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.SegmentIndexes;
import java.io.IOException;
import org.apache.kafka.common.TopicIdPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Where one log lives: its directory, what is known of its files, and what it shares with the other logs. All parts of
/// a log have the same one.
record LogContext(LogServices services, LogFiles files) {
    private static final Logger LOG = LoggerFactory.getLogger(LogContext.class);

    interface Work {
        void run() throws IOException;
    }

    TopicIdPartition id() {
        return directory().id();
    }

    Disk disk() {
        return services.disk();
    }

    PartitionDirectory directory() {
        return files.directory();
    }

    SegmentIndexes indexes() {
        return files.indexes();
    }

    DamagedRanges damage() {
        return files.damage();
    }

    /// Runs `work` where no event waits for it. The log can do without it: when it fails, `otherwise` is all that is
    /// said.
    void later(String otherwise, Work work) {
        services.background().execute(() -> attempt(otherwise, work));
    }

    /// The same at once.
    void attempt(String otherwise, Work work) {
        try {
            work.run();
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("partition", id()).setCause(e).log(otherwise);
        }
    }
}
