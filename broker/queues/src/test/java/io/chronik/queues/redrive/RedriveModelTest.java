package io.chronik.queues.redrive;

import static io.chronik.queues.partition.Acknowledgement.ACCEPT;
import static io.chronik.queues.partition.Acknowledgement.REJECT;
import static io.chronik.queues.partition.Acknowledgement.RELEASE;
import static io.chronik.queues.redrive.RedriveFixture.DEAD;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.redrive.Redrive;
import io.chronik.admin.redrive.RedriveFilter;
import io.chronik.base.Backoff;
import io.chronik.base.Cap;
import io.chronik.metadata.ClusterImage;
import io.chronik.protocol.deadletter.DeadLetter;
import io.chronik.queues.partition.QueueSettings;
import io.chronik.queues.partition.stored.LetterState;
import io.chronik.queues.redrive.RedriveFixture.Fault;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.requests.ApiError;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Jobs of two keys fail, are redriven in random portions and fail again, while leaders change and the ledger fails.
class RedriveModelTest {
    private static final String GROUP = "workers";
    private static final int JOBS = 24;
    private static final int SEEDS = 30 * Integer.getInteger("test.scale", 1);

    @Test
    @Tag("slow")
    void eachJobIsAcceptedOnceAndNoneOvertakesAnEarlierRedrivenOneOfItsKey() {
        for (int seed = 0; seed < SEEDS; seed++) {
            int used = seed;
            Cap.withSeed(seed, () -> new History(used).run());
        }
    }

    private static final class History {
        private final int seed;
        private final Random random;
        private final RedriveFixture cluster = new RedriveFixture();
        private final QueueSettings settings;
        private final List<Long> held = new ArrayList<>();
        private final Set<Long> accepted = new HashSet<>();
        private final Set<Long> confirmed = new HashSet<>();
        private Leader leader;
        private int epoch;

        History(int seed) {
            this.seed = seed;
            random = new Random(seed);
            settings = RedriveFixture.settings(
                    1 + random.nextInt(6), random.nextBoolean() ? Backoff.OFF : new Backoff(20, 40), true);
            if (random.nextInt(4) == 0) cluster.image = ClusterImage.EMPTY;
            cluster.produce(JOBS);
            cluster.fail(GROUP, 0, JOBS - 1);
            leader = cluster.lead(GROUP, epoch, settings);
        }

        int run() {
            cluster.faults = () -> random.nextInt(8) > 0
                    ? Fault.NONE
                    : random.nextBoolean() ? Fault.LOSE_REQUEST : Fault.LOSE_RESPONSE;
            for (int step = 0; step < 300; step++) {
                switch (random.nextInt(20)) {
                    case 0 -> failOver();
                    case 1, 2 -> redriveSome();
                    case 3, 4, 5, 6, 7, 8, 9 ->
                        acknowledge(List.of(ACCEPT, REJECT, REJECT, RELEASE).get(random.nextInt(4)));
                    default -> fetch();
                }
                cluster.lanes.advance(random.nextInt(3));
            }
            cluster.faults = () -> Fault.NONE;
            for (int round = 0; round < 20 * JOBS && accepted.size() < JOBS; round++) {
                while (!held.isEmpty()) acknowledge(ACCEPT);
                cluster.lanes.advance(50);
                if (round % 10 == 0) cluster.redrive(GROUP, RedriveFilter.ALL, false);
                fetch();
            }
            assertThat(accepted).as("seed %d", seed).hasSize(JOBS);
            return accepted.size();
        }

        private void failOver() {
            leader.close(new ApiError(Errors.NOT_LEADER_OR_FOLLOWER));
            leader = cluster.lead(GROUP, ++epoch, settings);
            held.clear();
        }

        private void redriveSome() {
            var from = new Redrive.Cursor(0, random.nextLong(cluster.topics.endOffset(DEAD)), -1);
            new Redrive(cluster, GROUP, RedriveFilter.ALL, false).step(from, 1 + random.nextInt(8));
        }

        private void fetch() {
            for (Record job : leader.fetch("m", 1 + random.nextInt(3))) {
                long offset = job.offset();
                assertThat(held)
                        .as("seed %d, in flight beside %d", seed, offset)
                        .noneMatch(other -> other % 2 == offset % 2);
                assertThat(waiting())
                        .as("seed %d, overtaken by %d", seed, offset)
                        .contains(offset)
                        .noneMatch(other -> other % 2 == offset % 2 && other < offset);
                assertThat(confirmed).as("seed %d", seed).doesNotContain(offset);
                held.add(offset);
            }
        }

        /// The jobs that wait for a delivery by the ledger's account.
        private List<Long> waiting() {
            var all = new LedgerRequest.Exchange(
                    new QueueId(GROUP, RedriveFixture.JOBS.topicId(), 0),
                    Integer.MAX_VALUE,
                    List.of(),
                    9_999,
                    Optional.empty());
            List<Record> letters = cluster.topics.records(DEAD);
            return ((LedgerResponse.Exchanged) cluster.ledger.decide(all).response())
                    .taken().stream()
                            .filter(stored -> !LetterState.hasFailed(stored.state()))
                            .map(stored -> DeadLetter.of(
                                            letters.get((int) stored.letter().offset()))
                                    .orElseThrow()
                                    .offset())
                            .toList();
        }

        private void acknowledge(byte type) {
            if (held.isEmpty()) return;
            long offset = held.remove(random.nextInt(held.size()));
            List<Errors> response = cluster.acknowledge(leader, "m", offset, type);
            if (type == ACCEPT) accepted.add(offset);
            if (type == ACCEPT && response.contains(Errors.NONE) && hasNoCopies(offset)) confirmed.add(offset);
        }

        /// A leader that is replaced can leave two letters of one failure, and separate runs return both.
        private boolean hasNoCopies(long offset) {
            List<Integer> counts = cluster.topics.records(DEAD).stream()
                    .map(record -> DeadLetter.of(record).orElseThrow())
                    .filter(letter -> letter.offset() == offset)
                    .map(DeadLetter::redriveCount)
                    .toList();
            return Set.copyOf(counts).size() == counts.size();
        }
    }
}
