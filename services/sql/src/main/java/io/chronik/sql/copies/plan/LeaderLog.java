package io.chronik.sql.copies.plan;

import io.chronik.api.history.Fate;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import io.chronik.api.history.Seen;

/// A partition's log as its leader has it. Queries read from the leader, so this decides whether a copy still has the
/// records that they would get.
public record LeaderLog(LogFacts facts) {
    private static final int COMPACTION_EPOCH_SHIFT = 44;

    private enum Validity {
        EXACT,
        /// It has records of this log, of which some may have been removed.
        OUTDATED,
        WRONG
    }

    /// The origin of a copy that starts at `offset` and is made now.
    public Origin originAt(long offset) {
        LogPosition end = facts.positionAt(highWatermark());
        return Origin.of(
                end.offset() - 1,
                end.leaderEpoch(),
                compactionAt(offset),
                facts.seen().lossCount());
    }

    /// Whether the file has exactly the log's committed records in its range, from the log start offset on.
    public boolean matches(CopyFile file) {
        return validityOf(file) == Validity.EXACT;
    }

    /// Whether a part of the file's range is still in the log, and has no other records there.
    boolean hasRecordsOf(CopyFile file) {
        return validityOf(file) != Validity.WRONG;
    }

    private Validity validityOf(CopyFile file) {
        Origin origin = file.origin();
        if (mayBeOlderThan(origin)) return Validity.WRONG;
        Validity kept = origin.compaction() == compactionAt(file.start()) ? Validity.EXACT : Validity.OUTDATED;
        return switch (fateOf(origin.lastOffset() + 1, origin.leaderEpoch(), file.start(), origin.lossCount())) {
            case Fate.Continues _ -> kept;
            case Fate.Removed removed -> {
                if (removed.startOffset() >= file.end()) yield Validity.WRONG;
                // A skip after the file's end may have taken the marker of one of its transactions.
                yield removed.skipped().isEmpty() ? kept : Validity.OUTDATED;
            }
            case Fate.Diverged _, Fate.Renamed _, Fate.OtherTopic _ -> Validity.WRONG;
        };
    }

    /// Copies in the object store outlive a cluster. One that is restored from an earlier state does not know what
    /// happened later, so it keeps only the copies whose origin it can confirm.
    private boolean mayBeOlderThan(Origin origin) {
        return origin.lossCount() > facts.seen().lossCount()
                || origin.lastOffset() >= highWatermark()
                || facts.leader().epochAt(origin.lastOffset()) < origin.leaderEpoch();
    }

    /// The fate for a follower of this topic id that has the records from `startOffset` on, and accounts for compaction
    /// itself.
    ///
    /// @param leaderEpoch of the record before `endOffset`
    public Fate fateOf(long endOffset, int leaderEpoch, long startOffset, int lossCount) {
        return Fate.of(
                new LogPosition(facts.topicId(), partition(), endOffset, leaderEpoch),
                new Seen(facts.topic(), startOffset, facts.seen().purgedEndOffset(), lossCount),
                facts);
    }

    /// A number that changes whenever compaction may have removed records at or after `offset`; 0 without compaction.
    /// Each replica is compacted at its own times, so the number also changes with the leader epoch.
    long compactionAt(long offset) {
        if (cleanEndOffset() < 0) return 0;
        // A pass that only removes tombstones and markers may move neither end. The count starts again with the node.
        long count = facts.leader().compactionCount().orElse(0L);
        long purgedEnd = facts.leader().purgedEndOffset().orElse(0L);
        long progress = offset < sealedEndOffset() ? cleanEndOffset() + purgedEnd + count + 1 : 0;
        return ((leaderEpoch() + 1L) << COMPACTION_EPOCH_SHIFT) + progress;
    }

    public int partition() {
        return facts.leader().partition();
    }

    public int leaderEpoch() {
        return facts.leader().leaderEpoch();
    }

    public long startOffset() {
        return facts.leader().startOffset();
    }

    public long stableOffset() {
        return facts.leader().stableOffset();
    }

    public long highWatermark() {
        return facts.leader().highWatermark();
    }

    public long sealedEndOffset() {
        return facts.leader().sealedEndOffset();
    }

    public long cleanEndOffset() {
        return facts.leader().cleanEndOffset();
    }
}
