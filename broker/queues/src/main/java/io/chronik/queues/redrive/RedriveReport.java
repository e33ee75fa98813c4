package io.chronik.queues.redrive;

import io.chronik.host.logging.RateLimitedLogger;
import java.util.List;
import java.util.function.LongSupplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Counts and logs what happens to the redriven records of a node. Thread-safe.
public final class RedriveReport {
    private static final Logger LOG = LoggerFactory.getLogger(RedriveReport.class);
    private static final RateLimitedLogger LOSSES = new RateLimitedLogger(LOG, Level.WARN);
    private static final RateLimitedLogger FAILURES = new RateLimitedLogger(LOG, Level.WARN);
    private static final long FINDING_MS = 3_600_000;

    private final LongSupplier nowMs;
    private long returnedCount;
    private long lostCount;
    private long lostAtMs;

    RedriveReport(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    synchronized void onReturned(long count) {
        returnedCount += count;
    }

    synchronized void onLost(String groupId, TopicIdPartition source) {
        lostCount++;
        lostAtMs = nowMs.getAsLong();
        LOSSES.line()
                .addKeyValue("group", groupId)
                .addKeyValue("partition", source.topicPartition())
                .log("redriven records were deleted before the group received them");
    }

    void onFailure(String groupId, TopicIdPartition source, String message, Errors error) {
        FAILURES.line()
                .addKeyValue("group", groupId)
                .addKeyValue("partition", source.topicPartition())
                .addKeyValue("error", error)
                .log(message);
    }

    /// The dead letters that clients of this node have returned.
    public synchronized long returnedCount() {
        return returnedCount;
    }

    public synchronized long lostCount() {
        return lostCount;
    }

    /// Reports a loss for an hour.
    public synchronized List<String> findings() {
        return lostCount == 0 || nowMs.getAsLong() - lostAtMs > FINDING_MS
                ? List.of()
                : List.of("redriven records were deleted before their share group received them (" + lostCount
                        + " since this node started): raise the dead-letter topic's retention, and keep the group's"
                        + " consumers running after a redrive");
    }
}
