package io.chronik.queues.retention;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.queues.partition.scan.DueForms;
import io.chronik.queues.partition.stored.DelayRule;
import io.chronik.queues.partition.stored.ListedRange;
import io.chronik.queues.partition.stored.StateExtension;
import io.chronik.queues.partition.stored.StoredRange;
import io.chronik.queues.partition.stored.StoredSchedule;
import io.chronik.queues.partition.stored.StoredState;
import io.chronik.replication.holds.Hold;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeepRuleTest {
    private static final long GRACE_MS = StoredJobs.GRACE_MS;

    /// Offsets 10 to 29 have been read. Those from 20 on that are due after 5,000 wait under the header `former`.
    private static final StoredJobs JOBS = new StoredJobs(
            "g",
            new StoredState(
                    10,
                    List.of(StoredRange.finished(10, 29)),
                    new StateExtension(
                            1,
                            0,
                            List.of(new StoredSchedule(
                                    new DelayRule("former", -1, DueForms.STRICT, true),
                                    false,
                                    5_000,
                                    Long.MAX_VALUE,
                                    List.of(new StoredSchedule.Region(20, 29, 1, 5_001)))),
                            List.of(),
                            List.of(),
                            List.of())));

    @ParameterizedTest
    @CsvSource({
        "30, due, 5001, true",
        "9, due, 5001, false",
        "15, due, 5001, false",
        "20, former, 5001, true",
        "20, former, 5000, false",
        "30, former, 5001, false",
        "30, due, tomorrow, false",
        "30, due, 99999999999999999, false"
    })
    void aDelayedJobIsHeldUntilItsGroupHasFinishedIt(long offset, String header, String due, boolean isHeld) {
        var hold = new KeepRule.Delayed(JOBS, "due", 2_000, true)
                .holdOf(record(offset, new RecordHeader(header, due.getBytes(UTF_8))));

        assertThat(hold.map(Hold::untilMs))
                .isEqualTo(Optional.of(5_001 + GRACE_MS).filter(_ -> isHeld));
    }

    @ParameterizedTest
    @CsvSource({"5001, true", "5000, false", "99999999, false"})
    void aDeadLetterIsHeldByTheTimeOfItsFailure(long failedMs, boolean isHeld) {
        assertThat(new KeepRule.RecentLetters(0, 4_000, 9_000)
                        .holdOf(letter(failedMs))
                        .isPresent())
                .isEqualTo(isHeld);
    }

    @ParameterizedTest
    @CsvSource({"1000, 2000, true", "900, 800, true", "900, 2000, false"})
    void aJobIsHeldAlsoIfItsTimestampIsItsDueTimeOrLater(String due, long nowMs, boolean isHeld) {
        var hold = new KeepRule.Delayed(JOBS, "due", nowMs, true)
                .holdOf(record(30, new RecordHeader("due", due.getBytes(UTF_8))));

        assertThat(hold.isPresent()).isEqualTo(isHeld);
    }

    @Test
    void aRedrivenJobIsHeldUntilItIsDue() {
        var rule = new KeepRule.DelayedLetters(0, List.of(new QueueUses.Group("g", "due", "dlq.jobs", true)), 9_000);

        assertThat(rule.holdOf(letter(1, new RecordHeader("due", "900000000".getBytes(UTF_8))))
                        .map(Hold::untilMs))
                .contains(900_000_000 + GRACE_MS);
    }

    @Test
    void neitherADeletedNorAnOverdueJobHidesALaterOne() {
        List<ListedRange> listed = List.of(
                new ListedRange(1, 1, 1, GRACE_MS, false, 0),
                new ListedRange(5, 5, 1, 1, false, 0),
                new ListedRange(7, 7, 1, GRACE_MS, false, 0),
                new ListedRange(9, 9, 1, GRACE_MS, false, 0));
        var state = new StoredState(1, List.of(), new StateExtension(1, 0, List.of(), List.of(), listed, List.of()));

        assertThat(new StoredJobs("g", state).holds(2, 2 * GRACE_MS))
                .extracting(Hold::fromOffset)
                .containsExactly(5L, 7L);
    }

    @Test
    void theHoldOfFailedJobsStaysTheSameWhenMoreFail() {
        assertThat(failed(5, 9).holds(0, 0)).isNotEmpty().isEqualTo(failed(5, 6).holds(0, 0));
    }

    private static StoredJobs failed(long firstOffset, long lastOffset) {
        List<ListedRange> listed = List.of(new ListedRange(firstOffset, lastOffset, 1, 0, true, 0));
        return new StoredJobs(
                "g", new StoredState(1, List.of(), new StateExtension(1, 0, List.of(), List.of(), listed, List.of())));
    }

    private static Record letter(long failedMs, Header... headers) {
        return record(
                0,
                new DeadLetter(new TopicPartition("jobs", 0), 0, "g", 1, "", failedMs, 1_000, true, 0, Optional.empty())
                        .headersAfter(headers));
    }

    private static Record record(long offset, Header... headers) {
        SimpleRecord record = new SimpleRecord(1_000, new byte[0], new byte[0], headers);
        return MemoryRecords.withRecords(offset, Compression.NONE, record)
                .records()
                .iterator()
                .next();
    }
}
