package io.chronik.queues.retention;

import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.queues.partition.scan.DueTime;
import io.chronik.replication.holds.Hold;
import io.chronik.replication.holds.HoldKind;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.record.internal.Record;

/// Finds the holds that only the records themselves show. Pure.
sealed interface KeepRule {
    /// No record before this offset is held.
    long fromOffset();

    Optional<Hold> holdOf(Record record);

    /// The headers that can have a job's due time.
    default List<String> dueHeaders() {
        return List.of();
    }

    /// Holds a delayed job that its group has not finished, also if the group has not read it yet.
    ///
    /// @param header of the due time; empty if the group has no delays now
    /// @param includesDue false to hold only those that are not due yet
    record Delayed(StoredJobs jobs, String header, long nowMs, boolean includesDue) implements KeepRule {
        @Override
        public long fromOffset() {
            return header.isEmpty() && jobs.state().extension().schedules().isEmpty()
                    ? Long.MAX_VALUE
                    : jobs.state().startOffset();
        }

        @Override
        public List<String> dueHeaders() {
            return Stream.concat(
                            Stream.of(header),
                            jobs.state().extension().schedules().stream()
                                    .map(schedule -> schedule.rule().header()))
                    .distinct()
                    .toList();
        }

        @Override
        public Optional<Hold> holdOf(Record record) {
            long dueMs = jobs.dueMs(record, header);
            return dueMs >= 0 && dueMs >= (includesDue ? Math.min(record.timestamp(), nowMs) : nowMs + 1)
                    ? Optional.of(Hold.from(HoldKind.DELAYED_JOBS, jobs.group(), record.offset())
                            .until(dueMs + StoredJobs.GRACE_MS))
                    : Optional.empty();
        }
    }

    /// Holds a dead letter for `retentionMs` from its failure. Its timestamp is the original's, and may be older
    /// than that from the start. A failure far in the future is made up, and would keep the log for ever.
    record RecentLetters(long fromOffset, long retentionMs, long nowMs) implements KeepRule {
        @Override
        public Optional<Hold> holdOf(Record record) {
            return DeadLetter.of(record)
                    .filter(letter ->
                            letter.failedMs() > nowMs - retentionMs && letter.failedMs() <= nowMs + StoredJobs.GRACE_MS)
                    .map(letter -> Hold.from(HoldKind.DEAD_LETTERS, letter.group(), record.offset())
                            .until(letter.failedMs() + retentionMs));
        }
    }

    /// Holds a dead letter that may have been redriven, and that its group would not deliver yet.
    record DelayedLetters(long fromOffset, List<QueueUses.Group> delayGroups, long nowMs) implements KeepRule {
        @Override
        public Optional<Hold> holdOf(Record record) {
            String groupId = DeadLetter.of(record).map(DeadLetter::group).orElse("");
            return delayGroups.stream()
                    .filter(group -> group.id().equals(groupId))
                    .map(group -> DueTime.of(record.headers(), group.dueHeader()))
                    .filter(dueMs -> dueMs >= 0 && dueMs + StoredJobs.GRACE_MS >= nowMs)
                    .findFirst()
                    .map(dueMs -> Hold.from(HoldKind.REDRIVEN_JOBS, groupId, record.offset())
                            .until(dueMs + StoredJobs.GRACE_MS));
        }
    }
}
