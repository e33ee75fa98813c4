package io.chronik.links.mirror;

import io.chronik.base.Invariant;
import io.chronik.metadata.link.Cutover;
import io.chronik.metadata.link.MirrorState;
import java.util.List;

/// Checks the steps by which a link could lose records, before they take effect (`docs/design/links.md`).
public final class MirrorInvariants {
    private MirrorInvariants() {}

    /// The records from `fetchOffset` on are about to follow a log that ends at `endOffset`.
    static void checkCopy(long endOffset, long fetchOffset, long sourceStartOffset, boolean maySkip) {
        Invariant.check(
                fetchOffset <= endOffset || (maySkip && fetchOffset <= sourceStartOffset),
                "a mirror would skip the source's records from offset %d to %d",
                endOffset,
                fetchOffset);
    }

    /// The mirror's log is about to start at `startOffset`.
    public static void checkDeletion(long startOffset, long sourceStartOffset) {
        Invariant.check(
                startOffset <= sourceStartOffset,
                "a mirror would delete its records below offset %d, although its source starts at %d",
                startOffset,
                sourceStartOffset);
    }

    /// A mirror in `state` is about to become writable.
    public static void checkPromotion(MirrorState state, List<Cutover> partitions) {
        if (state instanceof MirrorState.Promoting promoting && promoting.forced()) return;
        for (Cutover cutover : partitions) {
            Invariant.check(
                    cutover.sourceEndOffset() != Cutover.UNKNOWN && cutover.endOffset() >= cutover.sourceEndOffset(),
                    "a promotion without force would end at offset %d, and its source at %d",
                    cutover.endOffset(),
                    cutover.sourceEndOffset());
            Invariant.check(cutover.abortedTransactions() <= 0, "a promotion without force would abort a transaction");
        }
    }
}
