package io.chronik.simulator.client;

import io.chronik.simulator.environment.SimulatedNetwork;
import io.chronik.simulator.environment.SimulatedProcess;
import io.chronik.simulator.oracle.Oracle;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Checks a group's committed offset for one partition against what clients have sent and been told.
///
/// - G1: OffsetFetch never returns less than what was acknowledged or returned before the request. As in Kafka, a
///   coordinator that does not know it was replaced may return less, so its responses are ignored. An offset that
///   is a week old may have expired.
/// - G2: every returned offset was sent in a commit. A transactional one is returned only after its producer has
///   requested the end of the transaction.
///
/// A client that requires stable offsets also never gets less than the offset of a transaction whose producer knows
/// that it committed.
public final class CommittedOffset {
    static final long NONE = -1;

    private static final long RETENTION_MS = TimeUnit.DAYS.toMillis(7);

    /// One request to commit. It may take effect late: until it is answered, or can't be any more.
    static final class Attempt {
        final long offset;
        private final SimulatedNetwork.Connection over;
        private @Nullable SimulatedProcess process;
        private boolean answered;

        private Attempt(long offset, SimulatedNetwork.Connection over) {
            this.offset = offset;
            this.over = over;
        }

        void onArrived(SimulatedProcess at) {
            process = at;
        }

        private boolean isOver() {
            if (answered) return true;
            return process == null ? over.isClosed() : !process.isAlive();
        }
    }

    private final String group;
    private final LongSupplier wallMs;
    /// By offset, when its client came up with it.
    private final Map<Long, Long> chosenMs = new HashMap<>();
    private final TreeSet<Long> sent = new TreeSet<>();
    private List<Attempt> open = new ArrayList<>();
    private long known = NONE;

    /// By transactions.
    private long decided = NONE;

    private boolean hasExpired;

    CommittedOffset(String group, LongSupplier wallMs) {
        this.group = group;
        this.wallMs = wallMs;
    }

    long onChosen(long offset) {
        chosenMs.put(offset, wallMs.getAsLong());
        return offset;
    }

    boolean hasExpired() {
        return hasExpired;
    }

    String group() {
        return group;
    }

    Attempt onSent(long offset, SimulatedNetwork.Connection over) {
        Attempt attempt = new Attempt(offset, over);
        sent.add(offset);
        open.add(attempt);
        return attempt;
    }

    /// By the node. Returns what nobody may show less than once the answer is known; a smaller offset that is
    /// still on its way may come behind this one.
    long onAnswered(Attempt attempt) {
        attempt.answered = true;
        return certain(attempt.offset);
    }

    private long certain(long offset) {
        open = new ArrayList<>(
                open.stream().filter(attempt -> !attempt.isOver()).toList());
        long least = offset;
        for (Attempt attempt : open) least = Math.min(least, attempt.offset);
        return least;
    }

    /// The answer is known.
    void onKnown(long certain) {
        known = Math.max(known, certain);
    }

    /// What must be shown at least to who asks now, for `stable` offsets or for any.
    long atLeast(boolean stable) {
        return stable ? Math.max(known, decided) : known;
    }

    /// In a transaction, which its producer wants to commit.
    void onAsked(long offset) {
        sent.add(offset);
    }

    /// That one is committed.
    void onDecided(long offset) {
        decided = Math.max(decided, offset);
    }

    /// Checks what is shown to who asked when `atLeast` was known. Returns what nobody may show less than from then on.
    long onShown(long shown, long atLeast, int node) {
        if (shown == NONE && chosenMs.getOrDefault(atLeast, Long.MAX_VALUE) <= wallMs.getAsLong() - RETENTION_MS) {
            hasExpired = true;
            return NONE;
        }
        Oracle.check(
                shown >= atLeast, "G1: node %d shows %d of %s, where %d is committed", node, shown, group, atLeast);
        Oracle.check(
                shown == NONE || sent.contains(shown),
                "G2: node %d shows %d of %s, which nobody has committed",
                node,
                shown,
                group);
        return shown == NONE ? NONE : certain(shown);
    }
}
