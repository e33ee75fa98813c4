package io.chronik.server.scrub;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.ToLongFunction;

/// Compares the compacted replicas of one partition by what a `read_committed` consumer ends up with: the latest value
/// of each key, and the outcome of each transaction. It merges their [KeyPage]s, and does no I/O itself.
///
/// Only keys that differ take memory. If there are too many, another pass continues with the rest.
final class KeyComparison {
    /// The patience for a replica that does not respond, or has not heard of the high watermark.
    private static final int MAX_STALLS = 20;

    private static final int MAX_REPEATS = 3;

    sealed interface Verdict {
        record Same() implements Verdict {}

        /// `node` has a value that a majority lacks, or has missed the end of a transaction, at `offset`.
        record Outdated(int node, long offset) implements Verdict {}

        /// Both offsets are inclusive.
        record Disputed(long firstOffset, long lastOffset) implements Verdict {}

        /// The replicas did not respond or hold still.
        record Undecided() implements Verdict {}
    }

    /// The page that is needed next.
    record Wanted(int node, long fromOffset, long toOffset) {}

    private static final class Replica {
        final int node;
        final Deque<KeyPage.Key> keys = new ArrayDeque<>();
        KeyPage.Offsets offsets;
        long nextOffset;

        Replica(int node, KeyPage.Offsets offsets) {
            this.node = node;
            this.offsets = offsets;
        }
    }

    private final List<Replica> replicas;
    private final int replicationFactor;
    /// Earlier releases left followers without values after one, so that a majority proves no deletion.
    private final boolean hadUncleanElection;

    private final int maxKeys;
    /// What was compacted when the comparison began. Later records only settle earlier differences.
    private final long endOffset;
    /// The offsets in the first response with the highest compacted offset.
    private KeyPage.Offsets furthest;

    private DifferingKeys differing;
    private long passOffset;
    /// The first record for whose key this pass had no room.
    private long overflowOffset;
    /// A tombstone may have gone after its value was read from another replica.
    private boolean hasPurgedMeanwhile;

    private int stalls;
    private int repeats;
    private Optional<Verdict> verdict = Optional.empty();

    /// `byNode` has at least two of the `replicationFactor` replicas, the leader first.
    KeyComparison(
            Map<Integer, KeyPage.Offsets> byNode, int replicationFactor, boolean hadUncleanElection, int maxKeys) {
        this.replicas = byNode.entrySet().stream()
                .map(entry -> new Replica(entry.getKey(), entry.getValue()))
                .toList();
        this.replicationFactor = replicationFactor;
        this.hadUncleanElection = hadUncleanElection;
        this.maxKeys = maxKeys;
        this.furthest = byNode.values().stream()
                .max(Comparator.comparingLong(KeyPage.Offsets::compacted))
                .orElseThrow();
        this.endOffset = furthest.compacted();
        this.differing = new DifferingKeys(replicas.size(), maxKeys);
        beginPass(0);
    }

    private void beginPass(long offset) {
        passOffset = Math.max(offset, highest(KeyPage.Offsets::start));
        overflowOffset = Long.MAX_VALUE;
        hasPurgedMeanwhile = false;
        differing = new DifferingKeys(replicas.size(), maxKeys);
        for (Replica replica : replicas) {
            replica.keys.clear();
            replica.nextOffset = passOffset;
        }
        if (passOffset >= endOffset) verdict = Optional.of(new Verdict.Same());
    }

    private long highest(ToLongFunction<KeyPage.Offsets> field) {
        return replicas.stream()
                .mapToLong(replica -> field.applyAsLong(replica.offsets))
                .max()
                .orElseThrow();
    }

    /// Empty while pages are wanted.
    Optional<Verdict> verdict() {
        return verdict;
    }

    /// Whether the last page was of no use, so that the next should be asked for after a pause.
    boolean isStalled() {
        return stalls > 0;
    }

    Wanted wanted() {
        Replica last = last();
        return new Wanted(last.node, last.nextOffset, furthest.compacted());
    }

    private Replica last() {
        return replicas.stream()
                .min(Comparator.comparingLong(replica -> replica.nextOffset))
                .orElseThrow();
    }

    /// The replica has not responded.
    void onNoPage() {
        if (++stalls == MAX_STALLS) verdict = Optional.of(new Verdict.Undecided());
    }

    /// The page that was [#wanted].
    void onPage(KeyPage page) {
        Replica replica = last();
        hasPurgedMeanwhile |= page.offsets().purged() != replica.offsets.purged();
        replica.offsets = page.offsets();
        if (page.offsets().compacted() > furthest.compacted()) furthest = page.offsets();
        if (page.nextOffset() <= replica.nextOffset) {
            if (hasMissedAMarker(page.offsets()))
                verdict = Optional.of(
                        new Verdict.Outdated(replica.node, page.offsets().stable()));
            else onNoPage();
            return;
        }
        stalls = 0;
        replica.keys.addAll(page.keys());
        replica.nextOffset = page.nextOffset();
        long mergedOffset = last().nextOffset;
        mergeBelow(mergedOffset);
        boolean isSettled = mergedOffset >= Math.min(endOffset, overflowOffset)
                && differing.values().isEmpty();
        if (isSettled || mergedOffset >= furthest.compacted()) endPass();
    }

    /// Whether a transaction is open in a log that has all that another one had when it was over there. One whose first
    /// records have expired is known only to some replicas.
    private boolean hasMissedAMarker(KeyPage.Offsets own) {
        boolean mayHaveExpired = own.start() > 0 && own.stable() <= own.start();
        return !mayHaveExpired && own.highWatermark() >= furthest.end() && own.stable() < furthest.stable();
    }

    private void mergeBelow(long limitOffset) {
        while (true) {
            KeyPage.Key next = null;
            for (Replica replica : replicas) {
                KeyPage.Key key = replica.keys.peek();
                if (key != null && (next == null || key.offset() < next.offset())) next = key;
            }
            if (next == null || next.offset() >= limitOffset) return;
            BitSet holders = new BitSet();
            for (int i = 0; i < replicas.size(); i++) {
                if (!next.equals(replicas.get(i).keys.peek())) continue;
                replicas.get(i).keys.remove();
                holders.set(i);
            }
            if (!differing.add(next, holders, next.offset() < Math.min(endOffset, overflowOffset)))
                overflowOffset = next.offset();
        }
    }

    private void endPass() {
        differing.forgetBelow(highest(KeyPage.Offsets::start));
        if (differing.values().isEmpty()) beginPass(overflowOffset);
        else if (!hasPurgedMeanwhile) verdict = Optional.of(vote());
        else if (++repeats == MAX_REPEATS) verdict = Optional.of(new Verdict.Undecided());
        else beginPass(passOffset);
    }

    /// A replica that merely lacks a value may be the only one that has seen its tombstone. And if several are wrong,
    /// a new copy would take over the mistakes of its leader.
    private Verdict vote() {
        Set<Integer> outvoted = new TreeSet<>();
        LongSummaryStatistics range = new LongSummaryStatistics();
        for (long[] offsets : differing.values()) {
            boolean hasMajority = Arrays.stream(offsets).anyMatch(offset -> isMajority(offset, offsets));
            for (int i = 0; i < offsets.length; i++) {
                if (offsets[i] == DifferingKeys.NO_VALUE) continue;
                range.accept(offsets[i]);
                if (hasMajority && !isMajority(offsets[i], offsets)) outvoted.add(replicas.get(i).node);
            }
        }
        return outvoted.size() == 1 && !hadUncleanElection
                ? new Verdict.Outdated(outvoted.iterator().next(), range.getMin())
                : new Verdict.Disputed(range.getMin(), range.getMax());
    }

    private boolean isMajority(long offset, long[] all) {
        return 2 * Arrays.stream(all).filter(other -> other == offset).count() > replicationFactor;
    }
}
