package io.chronik.log;

import io.chronik.log.disk.Disk;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.segment.DamagedRanges;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.SegmentIndexes;
import java.io.IOException;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.internals.Topic;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The context that all parts of one log share: its own files, and the services of its data directory.
record LogContext(LogServices services, LogFiles files) {
    private static final Logger LOG = LoggerFactory.getLogger(LogContext.class);

    interface Work {
        void run() throws IOException;
    }

    TopicIdPartition id() {
        return directory().id();
    }

    /// Whether the cluster itself writes the topic.
    boolean isInternal() {
        String topic = id().topic();
        return topic.startsWith("__") && (Topic.isInternal(topic) || topic.startsWith("__chronik_"));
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

    /// Runs optional `work` in the background, after the log's checkpoints. A failure is logged as `otherwise`.
    void later(String otherwise, Work work) {
        services.background().executeAfterRoutine(directory(), () -> attempt(otherwise, work));
    }

    /// Like [#later], but on the calling thread.
    void attempt(String otherwise, Work work) {
        try {
            work.run();
        } catch (IOException e) {
            LOG.atWarn().addKeyValue("partition", id()).setCause(e).log(otherwise);
        }
    }
}
