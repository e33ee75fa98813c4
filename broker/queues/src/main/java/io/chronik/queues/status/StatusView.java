package io.chronik.queues.status;

import io.chronik.admin.share.QueueCounts;
import io.chronik.admin.share.QueueStatus;
import io.chronik.admin.share.QueueStatus.Stall;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.partition.Totals.Outcome;
import io.chronik.queues.runtime.PartitionStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Turns the runtime's status of a share partition into what operators are shown. Pure.
final class StatusView {
    static final String WINDOW_FULL = "window_full";
    static final String BACKING_OFF = "backing_off";
    static final String DEAD_LETTERS = "dead_letters";

    private StatusView() {}

    static QueueStatus of(PartitionStatus status, Optional<Long> oldestAgeMs, int maxHolds) {
        var queue = status.queue();
        var others =
                new QueueCounts(status.redriven(), 0, 0, 0, 0, 0, queue.totals().of(Outcome.DISCARDED));
        QueueCounts records = queue.records().plus(others);
        var holds = queue.holds().stream().limit(maxHolds).toList();
        return new QueueStatus(
                queue.startOffset(), status.endOffset(), records, oldestAgeMs, holds, stall(status), notes(status));
    }

    private static List<String> notes(PartitionStatus status) {
        var totals = status.queue().totals();
        List<String> notes = new ArrayList<>();
        if (status.queue().restoring()) {
            notes.add("the leader is still reading the log to find the records that are delayed or blocked by key");
        } else if (unexamined(status) > 0) {
            notes.add(unexamined(status) + " of the waiting records are not read yet, and may turn out to be delayed");
        }
        if (status.isCounting()) notes.add("the leader is still counting the redriven records");
        else if (status.redriven() > 0) notes.add("redriven records among the waiting ones: " + status.redriven());
        long invalid = totals.of(Outcome.INVALID_DUE_TIME);
        if (invalid > 0) {
            notes.add("records with a due time that is malformed, in seconds instead of milliseconds, or beyond"
                    + " the topic's retention: " + invalid
                    + ", the last at offset " + totals.lastInvalidDueOffset() + "; such a record "
                    + (status.config().settings().deadLetters()
                            ? "becomes a dead letter"
                            : "is delivered at once if its time is unreadable, and waits otherwise"));
        }
        long removed = totals.of(Outcome.REMOVED_BY_RETENTION);
        if (removed > 0) notes.add("records that were deleted before the group had finished them: " + removed);
        return notes;
    }

    private static long unexamined(PartitionStatus status) {
        return status.config().settings().delay().enabled() ? status.queue().unread() : 0;
    }

    /// Whether the leader is reading records that may change the figures.
    static boolean isScanning(PartitionStatus status) {
        var queue = status.queue();
        boolean readsOn = queue.stall() == io.chronik.queues.partition.SharePartitionStatus.Stall.NONE;
        return status.obstacle().isEmpty()
                && (queue.restoring() || status.isCounting() || (readsOn && unexamined(status) > 0));
    }

    /// A full window is no stall while it has records that a consumer could fetch.
    static Optional<Stall> stall(PartitionStatus status) {
        if (status.obstacle().isPresent()) return status.obstacle();
        var queue = status.queue();
        QueueSettings settings = status.config().settings();
        boolean delivers = queue.records().waiting() > queue.unread() + queue.overdue();
        return switch (queue.stall()) {
            case NONE -> Optional.empty();
            case WINDOW_FULL -> delivers ? Optional.empty() : stall(WINDOW_FULL, windowFull(status));
            case BACKING_OFF ->
                stall(
                        BACKING_OFF,
                        "the window is full of records that wait for their next attempt; find out why the consumers"
                                + " release them, or let their locks expire");
            case DEAD_LETTERS ->
                stall(DEAD_LETTERS, "the window is full of records whose dead letters are still being written");
            case STATE_WRITES ->
                stall("state_writes", "the group's state cannot be written; see `chronik health` for its partitions");
            case PARKED_LIMIT ->
                stall(
                        "parked_limit",
                        (queue.records().delayed() + queue.records().blockedByKey())
                                + " records are delayed or blocked by their key, and"
                                + " the partition or its node's memory can hold no more; add partitions, or raise the"
                                + " heap");
            case DELAYED_KEYS_LIMIT ->
                stall(
                        "delayed_keys_limit",
                        settings.limits().delayedKeys()
                                + " keys wait for a delayed record, which is the limit of a partition; add partitions");
        };
    }

    private static String windowFull(PartitionStatus status) {
        QueueSettings settings = status.config().settings();
        if (settings.window() == QueueSettings.Window.OFFSETS) {
            return "the window of " + settings.maxRecordLocks() + " offsets is full until offset "
                    + status.queue().startOffset() + " is finished; chronik.share.window=records lets the others go on";
        }
        return "consumers hold the whole window of " + settings.maxRecordLocks()
                + " records; lower their max.poll.records, or raise share.partition.max.record.locks";
    }

    private static Optional<Stall> stall(String reason, String message) {
        return Optional.of(new Stall(reason, message));
    }
}
