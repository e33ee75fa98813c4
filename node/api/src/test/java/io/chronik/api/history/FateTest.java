package io.chronik.api.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.history.LeaderState.EpochStart;
import io.chronik.metadata.recovery.Loss;
import io.chronik.metadata.recovery.Losses;
import io.chronik.protocol.extension.RecordCodec;
import io.chronik.replication.isr.UncleanStart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class FateTest {
    private static final Uuid ID = new Uuid(1, 1);
    private static final Uuid FORMER_ID = new Uuid(1, 2);
    private static final Fate CONTINUES = new Fate.Continues();

    /// The log [0, 100), written in epoch 0.
    private static final class Log {
        long start;
        long end = 100;
        long purgedEnd;
        int leaderEpoch;
        int uncleanEpoch = -1;
        Optional<Long> restoredEnd = Optional.empty();
        List<EpochStart> epochs = new ArrayList<>(List.of(new EpochStart(0, 0)));
        Optional<UncleanStart> uncleanStart = Optional.empty();
        List<Loss> losses = new ArrayList<>();

        Log elect(int epoch, long offset) {
            leaderEpoch = epoch;
            epochs.add(new EpochStart(epoch, offset));
            return this;
        }

        Log electUnclean(int epoch, long highWatermark, long offset) {
            uncleanEpoch = epoch;
            return elect(epoch, offset).lose(Loss.Cause.UNCLEAN_ELECTION, highWatermark, offset);
        }

        Log lose(Loss.Cause cause, long from, long to) {
            losses.add(new Loss(cause, losses.size() + 1, 0, ID, 0, leaderEpoch, from, to));
            return this;
        }

        LogFacts facts() {
            var leader = new LeaderState(
                    0, leaderEpoch, start, end, end, 0, -1, Optional.of(purgedEnd), epochs, uncleanStart);
            return new LogFacts(ID, "orders", List.of(FORMER_ID), leader, uncleanEpoch, restoredEnd, losses);
        }
    }

    private final Log log = new Log();

    private static LogPosition at(long offset, int epoch) {
        return new LogPosition(ID, 0, offset, epoch);
    }

    private Fate fateOf(long offset, int epoch) {
        return Fate.of(at(offset, epoch), log.facts());
    }

    private static Fate diverged(long offset, int epoch) {
        return new Fate.Diverged(at(offset, epoch));
    }

    @Test
    void cleanElectionsChangeNothing() {
        log.elect(1, 60).elect(4, 100);

        assertThat(List.of(fateOf(0, -1), fateOf(60, 0), fateOf(61, 1), fateOf(100, 1)))
                .containsOnly(CONTINUES);
    }

    @Test
    void reusedOffsetsAreFoundAlthoughTheLogHasGrownAgain() {
        log.electUnclean(2, 5, 10);

        assertThat(fateOf(60, 0)).isEqualTo(diverged(10, 0));
        assertThat(List.of(fateOf(10, 0), fateOf(60, 2))).containsOnly(CONTINUES);
    }

    @Test
    void aReaderOfAnEpochThatAReturningLeaderNeverHadHasDiverged() {
        log.leaderEpoch = 2;
        LogFacts facts = log.lose(Loss.Cause.UNCLEAN_ELECTION, 10, 10)
                .electUnclean(4, 100, 100)
                .facts();

        assertThat(Fate.of(facts.positionInEpoch(25, 2), facts)).isEqualTo(diverged(10, 0));
        assertThat(List.of(facts.positionInEpoch(10, 2), facts.positionInEpoch(25, 1), facts.positionInEpoch(25, 4)))
                .allSatisfy(valid -> assertThat(Fate.of(valid, facts)).isEqualTo(CONTINUES));
    }

    @Test
    void anElectionBelowTheLogStartIsFound() {
        log.epochs.clear();
        log.elect(2, 40).lose(Loss.Cause.UNCLEAN_ELECTION, 10, 10).start = 40;

        assertThat(fateOf(30, 0)).isEqualTo(diverged(10, -1));
    }

    @Test
    void factsThatAreOlderThanThePositionShowNoLoss() {
        assertThat(List.of(fateOf(150, 0), fateOf(150, 1))).containsOnly(CONTINUES);
    }

    @Test
    void winnerWithUncommittedRecordsSharesOnlyWhatItKnewToBeCommitted() {
        log.electUnclean(2, 50, 100);

        assertThat(fateOf(80, 1)).isEqualTo(diverged(50, 0));
        log.losses.clear();
        assertThat(fateOf(80, 1)).isEqualTo(diverged(0, -1));
        log.uncleanStart = Optional.of(new UncleanStart(0, 50, 100));
        assertThat(fateOf(80, 1)).as("before it is recorded").isEqualTo(diverged(50, 0));
    }

    @Test
    void offsetWithoutAnEpochIsPlacedByTheLeaderOrTheTimeAtWhichItWasStored() {
        LogFacts facts = log.electUnclean(3, 5, 10).facts();

        assertThat(List.of(facts.positionInEpoch(60, 2), facts.positionAtTime(60, -1)))
                .allSatisfy(old -> assertThat(Fate.of(old, facts)).isEqualTo(diverged(10, 0)));
        assertThat(List.of(facts.positionInEpoch(60, 3), facts.positionAtTime(60, 1), facts.positionInEpoch(8, 2)))
                .allSatisfy(valid -> assertThat(Fate.of(valid, facts)).isEqualTo(CONTINUES));
    }

    @Test
    void epochThatCompactionHasHiddenIsNoLoss() {
        log.elect(2, 100);

        assertThat(fateOf(80, 1)).isEqualTo(CONTINUES);
    }

    @Test
    void restoredRecordsAreTheSameWhateverTheirNewEpoch() {
        log.epochs.clear();
        log.elect(10_003, 0).restoredEnd = Optional.of(40L);

        assertThat(fateOf(40, 3)).isEqualTo(CONTINUES);
        assertThat(fateOf(41, 3)).isEqualTo(diverged(40, 10_003));
        assertThat(fateOf(30, 20_000)).as("of a later cluster").isEqualTo(diverged(0, -1));
        log.electUnclean(10_004, 20, 20);
        assertThat(fateOf(30, 3)).isEqualTo(diverged(20, 10_003));
    }

    @Test
    void positionWithoutAnEpochCanOnlyBeComparedWithTheEnd() {
        assertThat(fateOf(100, -1)).isEqualTo(CONTINUES);
        assertThat(fateOf(101, -1)).isEqualTo(diverged(100, 0));
    }

    @Test
    void topicIsKnownByItsIdsAndNotByItsName() {
        assertThat(Fate.of(at(5, 0).in(FORMER_ID), log.facts())).isEqualTo(new Fate.Renamed(ID, "orders"));
        assertThat(Fate.of(at(5, 0), new Seen("old", 0, 0, 0), log.facts())).isEqualTo(new Fate.Renamed(ID, "orders"));
        assertThat(Fate.of(at(5, 0).in(new Uuid(9, 9)), log.facts())).isEqualTo(new Fate.OtherTopic());
    }

    @Test
    void eachRemovalIsToldOnce() {
        Seen before = log.facts().seen();
        log.lose(Loss.Cause.SKIP, 5, 70).start = 10;
        log.purgedEnd = 90;

        assertThat(Fate.of(at(50, 0), before, log.facts()))
                .isEqualTo(new Fate.Removed(10, List.of(new Fate.Range(10, 50)), true));
        assertThat(Fate.of(at(90, 0), before, log.facts()))
                .isEqualTo(new Fate.Removed(10, List.of(new Fate.Range(10, 70)), false));
        assertThat(Fate.of(at(50, 0), log.facts().seen(), log.facts())).isEqualTo(CONTINUES);
    }

    @Test
    void followerWithoutRecordsHearsOnlyOfThoseThatItHasMissed() {
        log.start = 10;

        assertThat(fateOf(10, 0)).isEqualTo(CONTINUES);
        assertThat(fateOf(9, 0)).isEqualTo(new Fate.Removed(10, List.of(), false));
    }

    @Test
    void factsSurviveJson() {
        LogFacts facts = log.electUnclean(2, 5, 10).facts();

        assertThat(RecordCodec.read(LogFacts.class, RecordCodec.write(LogFacts.class, facts)))
                .isEqualTo(facts);
    }

    /// Each replica is the leader epochs of its records, which identify them, and its high watermark.
    @Test
    void noPositionContinuesBeyondWhatItSharesWithTheLogAfterRandomElections() {
        int divergences = 0;
        for (int seed = 0; seed < 300 * Integer.getInteger("test.scale", 1); seed++) {
            Random random = new Random(seed);
            List<List<Integer>> replicas = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            int[] committed = new int[replicas.size()];
            List<List<Integer>> followers = new ArrayList<>();
            Losses losses = Losses.NONE;
            for (int epoch = 0; epoch < 14; epoch++) {
                int leader = random.nextInt(replicas.size());
                List<Integer> records = replicas.get(leader);
                losses = losses.with(new Loss(
                        Loss.Cause.UNCLEAN_ELECTION, epoch + 1, 0, ID, 0, epoch, committed[leader], records.size()));
                for (int count = random.nextInt(4); count > 0; count--) records.add(epoch);
                committed[leader] = records.size();
                LogFacts facts = factsOf(records, epoch, losses);

                for (List<Integer> read : followers) {
                    Fate fate = Fate.of(at(read.size(), read.isEmpty() ? -1 : read.getLast()), facts);
                    int kept = fate instanceof Fate.Diverged(LogPosition at) ? (int) at.offset() : read.size();
                    assertThat(records.subList(0, kept)).as("seed %d", seed).isEqualTo(read.subList(0, kept));
                    if (read.size() <= records.size() && read.equals(records.subList(0, read.size())))
                        assertThat(fate).as("seed %d", seed).isEqualTo(CONTINUES);
                    else divergences++;
                }

                followers.add(List.copyOf(records));
                int copy = random.nextInt(replicas.size());
                if (copy != leader) {
                    committed[copy] = random.nextInt(records.size() + 1);
                    replicas.get(copy).clear();
                    replicas.get(copy).addAll(records.subList(0, committed[copy]));
                }
                if (random.nextBoolean()) records.add(epoch); // Never committed by this leader.
            }
        }
        assertThat(divergences).isGreaterThan(1_000);
    }

    private static LogFacts factsOf(List<Integer> records, int epoch, Losses losses) {
        Log log = new Log();
        log.epochs.clear();
        for (int offset = 0; offset < records.size(); offset++) {
            if (offset == 0 || !records.get(offset).equals(records.get(offset - 1)))
                log.elect(records.get(offset), offset);
        }
        log.end = records.size();
        log.leaderEpoch = epoch;
        log.uncleanEpoch = epoch;
        log.losses = losses.of(ID, 0);
        return log.facts();
    }

    @Test
    void theRecordedLossesAloneMoveAnOffsetToTheLowestLaterElection() {
        Random random = new Random(1);
        for (int round = 0; round < 2_000; round++) {
            List<Loss> losses = new ArrayList<>();
            for (int i = 1, count = random.nextInt(5); i <= count; i++) {
                long to = random.nextInt(5) == 0 ? Loss.UNREPORTED : random.nextInt(10);
                losses.add(new Loss(Loss.Cause.UNCLEAN_ELECTION, i, 2L * i, ID, 0, round * 7 + 2 * i, 0, to));
            }
            long offset = random.nextInt(12);
            int storedMs = random.nextInt(10);
            long valid = losses.stream()
                    .filter(loss -> loss.timeMs() > storedMs)
                    .mapToLong(Loss::toOffset)
                    .reduce(offset, Math::min);
            LogFacts facts = LogFacts.ofLosses(ID, 0, losses);

            for (LogPosition position : List.of(
                    facts.positionAtTime(offset, storedMs), facts.positionInEpoch(offset, round * 7 + storedMs))) {
                long end = Fate.of(position, facts) instanceof Fate.Diverged(LogPosition at) ? at.offset() : offset;
                assertThat(end).as("%s in %s", position, losses).isEqualTo(valid);
            }
        }
    }
}
