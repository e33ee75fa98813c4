package io.chronik.quorum.host;

import io.chronik.host.liveness.LoadAwareClock;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.utils.Time;

/// The time that Kafka's Raft client sees: monotonic time, less what the [LoadAwareClock] has not counted. It
/// starts at the wall clock but ignores its jumps, because one backwards would stop every timer. The client has
/// one clock for its fetch, election, check-quorum and request timeouts, so this extends all of them alike. Any thread.
final class RaftTime implements Time {
    private final LoadAwareClock clock;
    private final LongSupplier monotonicMs;
    private final long originMs;
    private volatile LongSupplier behindMs = this::uncountedMs;

    RaftTime(LoadAwareClock clock, LongSupplier monotonicMs) {
        this.clock = clock;
        this.monotonicMs = monotonicMs;
        this.originMs = Time.SYSTEM.milliseconds() - monotonicMs.getAsLong();
    }

    @Override
    public long milliseconds() {
        return originMs + monotonicMs.getAsLong() - behindMs.getAsLong();
    }

    @Override
    public long nanoseconds() {
        return Time.SYSTEM.nanoseconds();
    }

    @Override
    public void sleep(long ms) {
        Time.SYSTEM.sleep(ms);
    }

    /// From now on it runs at full speed: the time that a node may take to stop is not extended.
    void runInRealTime() {
        long fixedMs = uncountedMs();
        behindMs = () -> fixedMs;
    }

    /// `response`, with the timestamps that clients read moved to the wall clock.
    ApiMessage withWallClock(ApiMessage response) {
        if (!(response instanceof DescribeQuorumResponseData described)) return response;
        long shiftMs = Time.SYSTEM.milliseconds() - milliseconds();
        described.topics().stream()
                .flatMap(topic -> topic.partitions().stream())
                .flatMap(quorum -> Stream.concat(quorum.currentVoters().stream(), quorum.observers().stream()))
                .forEach(replica -> replica.setLastFetchTimestamp(shifted(replica.lastFetchTimestamp(), shiftMs))
                        .setLastCaughtUpTimestamp(shifted(replica.lastCaughtUpTimestamp(), shiftMs)));
        return response;
    }

    private static long shifted(long timestamp, long shiftMs) {
        return timestamp < 0 ? timestamp : timestamp + shiftMs;
    }

    private long uncountedMs() {
        long nowMs = monotonicMs.getAsLong();
        return nowMs - clock.at(nowMs);
    }
}
