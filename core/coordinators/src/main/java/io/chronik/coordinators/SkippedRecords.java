package io.chronik.coordinators;

import org.apache.kafka.common.TopicPartition;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Counts the unreadable records that one load skipped (`docs/design/coordinators.md`). It logs the first
/// few, and the total at the end.
final class SkippedRecords {
    private static final Logger LOG = LoggerFactory.getLogger(SkippedRecords.class);
    private static final int LOGGED_COUNT = 5;

    private final TopicPartition partition;
    private long count;

    SkippedRecords(TopicPartition partition) {
        this.partition = partition;
    }

    void add(long offset, RuntimeException why) {
        if (++count > LOGGED_COUNT) return;
        LOG.atWarn()
                .addKeyValue("partition", partition)
                .addKeyValue("offset", offset)
                .addKeyValue("reason", why)
                .log("Skipped an unreadable coordinator record");
    }

    void onLoaded() {
        if (count == 0) return;
        LOG.atError()
                .addKeyValue("partition", partition)
                .addKeyValue("count", count)
                .log("Loaded a coordinator partition without its unreadable records; the changes in them are"
                        + " missing");
    }
}
