package io.chronik.simulator.queues;

import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.queues.model.Exchange.Ack;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// The application behind a share consumer. It accepts most records, and releases, rejects, renews or forgets the
/// others. Some records fail with every worker. While faults last, it also repeats its acknowledgements, and
/// acknowledges records that it was never given.
final class Worker {
    /// One offset in so many always fails.
    private static final int POISON_PERIOD = 23;

    /// In some seeds, one in so many is always rejected. It becomes a dead letter soon, and again after each redrive.
    private static final int REJECTION_PERIOD = 5;

    private record Job(int partition, long offset) {}

    private final SimulatedQueue queue;
    private final SeededRandom chance;
    private final int failurePercent;
    private final int renewPercent;
    private final int nonsensePercent;
    private final boolean rejectsSome;
    private final SortedSet<Job> jobs =
            new TreeSet<>(Comparator.comparingInt(Job::partition).thenComparingLong(Job::offset));
    private List<Ack> lastSent = List.of();

    Worker(SimulatedQueue queue, SeededRandom chance, boolean canRenew) {
        this.queue = queue;
        this.chance = chance;
        this.failurePercent = chance.below(30);
        this.renewPercent = canRenew && chance.percent(50) ? chance.below(30) : 0;
        this.nonsensePercent = chance.percent(40) ? 0 : chance.below(20);
        this.rejectsSome =
                queue.cluster().chance("rejected jobs").percent(queue.plan().resets() ? 60 : 20);
    }

    void onReply(ShareReply reply) {
        for (ShareReply.Part part : reply.parts()) {
            for (long offset : part.counts().keySet()) jobs.add(new Job(part.partition(), offset));
            if (!part.counts().isEmpty())
                queue.onReceived(part.partition(), part.counts().lastKey());
        }
    }

    boolean isIdle() {
        return jobs.isEmpty();
    }

    void forget() {
        jobs.clear();
    }

    /// Ascending, and only for `partitions`.
    List<Ack> acknowledgements(List<Integer> partitions) {
        jobs.removeIf(job -> !partitions.contains(job.partition));
        if (!queue.cluster().network().isCalm() && chance.percent(nonsensePercent)) return nonsense(partitions);
        List<Ack> acks = new ArrayList<>();
        for (Job job : List.copyOf(jobs)) {
            if (chance.percent(renewPercent)) {
                acks.add(new Ack(job.partition, job.offset, Ack.RENEW));
                continue;
            }
            jobs.remove(job);
            boolean poisoned = job.offset % POISON_PERIOD == POISON_PERIOD - 1;
            if (rejectsSome && job.offset % REJECTION_PERIOD == 0)
                acks.add(new Ack(job.partition, job.offset, Ack.REJECT));
            else if (!poisoned && !chance.percent(failurePercent))
                acks.add(new Ack(job.partition, job.offset, Ack.ACCEPT));
            else if (!poisoned && chance.percent(20)) acks.add(new Ack(job.partition, job.offset, Ack.REJECT));
            else if (chance.percent(80)) acks.add(new Ack(job.partition, job.offset, Ack.RELEASE));
        }
        if (!acks.isEmpty()) lastSent = acks;
        return acks;
    }

    /// The last acknowledgements again, or one near the record that some consumer has received last.
    private List<Ack> nonsense(List<Integer> partitions) {
        if (chance.percent(40))
            return lastSent.stream()
                    .filter(ack -> partitions.contains(ack.partition()))
                    .toList();
        int partition = chance.pick(partitions);
        long offset = Math.max(0, queue.lastReceivedOffset(partition) + chance.between(-2, 1));
        return List.of(
                new Ack(partition, offset, chance.pick(List.of(Ack.ACCEPT, Ack.ACCEPT, Ack.RELEASE, Ack.REJECT))));
    }
}
