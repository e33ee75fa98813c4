package io.chronik.server.scrub;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.server.scrub.KeyComparison.Verdict;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntConsumer;
import org.junit.jupiter.api.Test;

class KeyComparisonTest {
    private boolean hadUncleanElection;

    private static final int END = 300;
    private static final int PAGE_OFFSETS = 17;

    private final Random random = new Random(1);
    private List<KeyPage.Key> history = history();

    private final class Replica {
        final List<KeyPage.Key> keys = new ArrayList<>(history);
        long start;
        long compacted;
        long purged;
        long stable = END;
        long highWatermark = END;

        Replica compactedBelow(long offset, long purgedOffset) {
            Map<Long, Long> newest = new HashMap<>();
            for (KeyPage.Key key : keys) if (key.offset() < offset) newest.put(key.hash(), key.offset());
            keys.removeIf(key -> key.offset() < newest.getOrDefault(key.hash(), -1L)
                    || (key.isTombstone() && key.offset() < purgedOffset));
            compacted = offset;
            purged = purgedOffset;
            return this;
        }

        Replica without(long offset) {
            keys.removeIf(key -> key.offset() == offset);
            return this;
        }

        KeyPage page(long fromOffset, long toOffset) {
            long from = Math.max(fromOffset, start);
            long next = Math.max(from, Math.min(Math.min(toOffset, stable), from + 1 + random.nextInt(PAGE_OFFSETS)));
            return new KeyPage(
                    new KeyPage.Offsets(start, compacted, purged, stable, highWatermark, END),
                    next,
                    0,
                    keys.stream()
                            .filter(key -> key.offset() >= from && key.offset() < next)
                            .toList());
        }
    }

    /// One key has its value at offset 150, and its tombstone at 200.
    private List<KeyPage.Key> history() {
        List<KeyPage.Key> all = new ArrayList<>();
        for (int offset = 0; offset < END; offset++)
            all.add(new KeyPage.Key(offset, offset / 8 + random.nextInt(12), random.nextInt(4) == 0));
        all.set(150, new KeyPage.Key(150, -1, false));
        all.set(200, new KeyPage.Key(200, -1, true));
        return all;
    }

    private Replica purged() {
        return new Replica().compactedBelow(280, 250);
    }

    private Replica thatMissedTheTombstone() {
        return new Replica().without(200).compactedBelow(100, 0);
    }

    private Verdict compare(int maxKeys, Replica... replicas) {
        return compare(maxKeys, _ -> {}, replicas);
    }

    /// Nodes are numbered from 0. `meanwhile` gets the number of pages so far.
    private Verdict compare(int maxKeys, IntConsumer meanwhile, Replica... replicas) {
        Map<Integer, KeyPage.Offsets> byNode = new LinkedHashMap<>();
        for (Replica replica : replicas)
            byNode.put(byNode.size(), replica.page(0, 0).offsets());
        KeyComparison comparison = new KeyComparison(byNode, replicas.length, hadUncleanElection, maxKeys);
        for (int pages = 0; comparison.verdict().isEmpty(); pages++) {
            meanwhile.accept(pages);
            KeyComparison.Wanted wanted = comparison.wanted();
            comparison.onPage(replicas[wanted.node()].page(wanted.fromOffset(), wanted.toOffset()));
        }
        return comparison.verdict().orElseThrow();
    }

    @Test
    void replicasAreTheSameHoweverFarEachIsCompactedAndWhateverHappensMeanwhile() {
        for (int round = 0; round < 300; round++) {
            history = history();
            Replica[] replicas = new Replica[2 + random.nextInt(2)];
            for (int i = 0; i < replicas.length; i++) {
                int compacted = random.nextInt(250);
                replicas[i] = new Replica().compactedBelow(compacted, random.nextInt(compacted + 1));
            }
            int changeAt = random.nextInt(60);

            Verdict verdict = compare(
                    1 + random.nextInt(30),
                    pages -> {
                        if (pages != changeAt) return;
                        for (Replica replica : replicas) replica.compactedBelow(290, 270);
                        replicas[0].start = random.nextInt(100);
                    },
                    replicas);

            assertThat(verdict).as("round %d", round).isEqualTo(new Verdict.Same());
        }
    }

    @Test
    void aDeletedKeyIsFoundHoweverFewKeysFitIntoOnePass() {
        for (int maxKeys : List.of(1, 3, 1_000))
            assertThat(compare(maxKeys, purged(), thatMissedTheTombstone(), purged()))
                    .isEqualTo(new Verdict.Outdated(1, 150));
    }

    @Test
    void afterAnUncleanElectionTheOnlyReplicaWithAValueIsNotOutvoted() {
        hadUncleanElection = true;

        assertThat(compare(100, purged(), thatMissedTheTombstone(), purged()))
                .isEqualTo(new Verdict.Disputed(150, 150));
    }

    @Test
    void twoReplicasHaveNoMajority() {
        assertThat(compare(100, purged(), thatMissedTheTombstone())).isEqualTo(new Verdict.Disputed(150, 150));
    }

    @Test
    void theOnlyReplicaThatHasSeenATombstoneIsNotOutvoted() {
        assertThat(compare(100, purged(), thatMissedTheTombstone(), thatMissedTheTombstone()))
                .isEqualTo(new Verdict.Disputed(150, 150));
    }

    @Test
    void aTransactionThatIsOpenOnOneReplicaOnlyHasLostItsMarker() {
        Replica stuck = new Replica();
        stuck.stable = 40;

        assertThat(compare(100, stuck, purged())).isEqualTo(new Verdict.Outdated(0, 40));
    }

    @Test
    void aReplicaThatHasNotHeardOfAMarkerYetIsNotJudged() {
        Replica late = new Replica();
        late.stable = 40;
        late.highWatermark = END - 1;

        assertThat(compare(100, late, purged())).isEqualTo(new Verdict.Undecided());
    }
}
