package io.chronik.simulator.queues.model;

import static io.chronik.simulator.oracle.Oracle.check;

import io.chronik.simulator.Cluster;
import io.chronik.simulator.Feature;
import io.chronik.simulator.oracle.SimulationFailure;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Checks the jobs that are redriven.
///
/// - Q14: a redriven job is delivered as it was written, when it is due, and within the delivery limit.
/// - Q15: it ends only by an accept or a new dead letter, and a confirmed accept is in the ledger.
/// - Q16: with order per key, nothing of its key that was requested after the redrive overtakes it.
/// - Q18: an acknowledged reset has taken back the unfinished jobs. No later generation delivers one, until its letter
///   is redriven again.
public final class RedriveOracle {
    /// The dead letter at `offset`, of a record in the data partition `partition`.
    public record Letter(int partition, long offset) {}

    private record Key(int partition, long offset) {}

    /// One return of a job.
    private static final class Round {
        final Letter letter;
        final Moment began;

        /// The number of the latest generation when it began.
        final int firstGeneration;

        final List<Exchange> fetches = new ArrayList<>();
        final List<Exchange> accepts = new ArrayList<>();
        boolean isAccepted;

        /// The same when the ledger took it back. A leader that has read that state may still deliver it.
        int lastGeneration = Integer.MAX_VALUE;

        Round(Letter letter, Moment began, int firstGeneration) {
            this.firstGeneration = firstGeneration;
            this.letter = letter;
            this.began = began;
        }

        boolean isTakenBack() {
            return lastGeneration != Integer.MAX_VALUE;
        }
    }

    /// @param letters the first of each failure
    /// @param rounds the last one of each letter that was redriven
    /// @param fetches that have acquired it in any round
    private record Job(ModelRecord record, List<Letter> letters, List<Round> rounds, List<Exchange> fetches) {}

    private final Cluster cluster;
    private final List<Generations> partitions;
    private final RuleHistory.Span rules;
    private final Supplier<Moment> now;
    private final Set<Situation> seen;
    private final long clockSkewMs;
    private final Map<Key, Job> jobs = new LinkedHashMap<>();
    private Predicate<Letter> isUnfinished = _ -> false;
    private Predicate<Letter> isWaiting = _ -> false;

    RedriveOracle(
            Cluster cluster,
            List<Generations> partitions,
            RuleHistory.Span rules,
            Supplier<Moment> now,
            Set<Situation> seen,
            long clockSkewMs) {
        this.partitions = partitions;
        this.cluster = cluster;
        this.rules = rules;
        this.now = now;
        this.seen = seen;
        this.clockSkewMs = clockSkewMs;
    }

    /// Tells how to ask the ledger.
    ///
    /// @param waiting whether a letter is unfinished, and its job has not failed again
    public void watch(Predicate<Letter> unfinished, Predicate<Letter> waiting) {
        isUnfinished = unfinished;
        isWaiting = waiting;
    }

    void onDeadLetter(ModelRecord record, long offset, Content letter) {
        if (!record.content.isCopiedIn(letter)) return;
        Job job = jobs.computeIfAbsent(
                new Key(record.partition, record.offset),
                _ -> new Job(record, new ArrayList<>(), new ArrayList<>(), new ArrayList<>()));
        int redriveCount = Integer.parseInt(letter.headers().getOrDefault("__chronik.dlq.redrive.count", "0"));
        check(redriveCount <= job.rounds.size(), "Q15: %s counts too many redrives", letter);
        if (redriveCount == job.letters.size()) job.letters.add(new Letter(record.partition, offset));
    }

    /// Returns the letters that `picks` selects among those whose job is not in the queue, in the order of their
    /// first failures. The caller must redrive them now.
    public List<Letter> redrive(Predicate<Letter> picks) {
        List<Letter> picked = new ArrayList<>();
        for (Job job : jobs.values()) {
            if (!isDead(job) || !picks.test(job.letters.getLast())) continue;
            Round next = new Round(job.letters.getLast(), now.get(), latestGeneration(job.record.partition));
            if (job.letters.size() == job.rounds.size()) {
                // The write of an earlier accept can still finish it.
                next.isAccepted = job.rounds.removeLast().isAccepted;
            }
            job.rounds.add(next);
            picked.add(job.letters.getLast());
        }
        return picked;
    }

    private boolean isDead(Job job) {
        if (!job.rounds.isEmpty() && job.rounds.getLast().isTakenBack())
            return job.rounds.getLast().lastGeneration < latestGeneration(job.record.partition);
        if (job.letters.size() == job.rounds.size()) return false;
        if (job.rounds.isEmpty())
            return job.record.storedAsFinished && job.record.transaction == ModelRecord.Transaction.COMMITTED;
        return !job.rounds.getLast().isAccepted && !isUnfinished.test(job.rounds.getLast().letter);
    }

    private int latestGeneration(int partition) {
        return partitions.get(partition).latest().number;
    }

    /// Returns what to call when the reset is acknowledged.
    Runnable onResetRequested(int partition) {
        List<Round> before = unfinishedRounds(partition);
        return () -> {
            for (Round round : unfinishedRounds(partition))
                check(!before.contains(round), "Q18: the reset has not taken back %s", round.letter);
        };
    }

    /// The ledger is about to take back the unfinished jobs of `partition`.
    public void beforeWithdrawal(int partition) {
        for (Round round : unfinishedRounds(partition)) {
            round.lastGeneration = latestGeneration(partition);
            seen.add(Situation.REDRIVE_TAKEN_BACK);
        }
    }

    private List<Round> unfinishedRounds(int partition) {
        return jobs.values().stream()
                .filter(job -> job.record.partition == partition && !job.rounds.isEmpty())
                .map(job -> job.rounds.getLast())
                .filter(round -> isUnfinished.test(round.letter))
                .toList();
    }

    public void onAcquired(Exchange fetch, int partition, Map<Long, Integer> counts, Map<Long, Content> contents) {
        int generation = partitions.get(partition).loadedBy(fetch.node).number;
        counts.forEach((offset, count) -> {
            Job job = jobs.get(new Key(partition, offset));
            if (job == null || job.rounds.isEmpty())
                throw new SimulationFailure("Q14: " + fetch + " acquires " + offset + ", which was not redriven");
            ModelRecord record = job.record;
            check(record.content.equals(contents.get(offset)), "Q14: %s is sent as %s", record, contents.get(offset));
            boolean isDue = cluster.time().nowMs() + clockSkewMs >= record.content.dueMs();
            check(isDue || !rules.always(GroupRules::delay), "Q14: %s is not due", record);
            check(
                    count <= rules.most(GroupRules::deliveryLimit) || !rules.keeps(GroupRules::deadLetters),
                    "Q14: delivery %d of %s",
                    count,
                    record);
            checkOrder(record, offset, fetch);
            Round round = job.rounds.getLast();
            check(generation <= round.lastGeneration, "Q18: %s was taken back, and %s acquires it", record, fetch);
            job.fetches.add(fetch);
            if (generation >= round.firstGeneration) round.fetches.add(fetch);
            seen.add(Situation.REDRIVEN);
            if (job.rounds.size() > 1) seen.add(Situation.REDRIVEN_AGAIN);
            if (generation > 0) seen.add(Situation.REDRIVEN_AFTER_RESET);
        });
    }

    /// `record` is delivered, and must follow the redriven jobs of its key below `endOffset`. A letter on the bad
    /// machine may be unreadable, and then holds back nothing.
    void checkOrder(ModelRecord record, long endOffset, Exchange fetch) {
        String key = record.content.key();
        if (key == null || !rules.always(GroupRules::keyOrder) || cluster.has(Feature.BAD_MACHINE)) return;
        int generation = partitions.get(record.partition).loadedBy(fetch.node).number;
        for (Job job : jobs.values()) {
            ModelRecord other = job.record;
            if (job.rounds.isEmpty() || other.partition != record.partition || other.offset >= endOffset) continue;
            Round round = job.rounds.getLast();
            if (key.equals(other.content.key())
                    && fetch.arrived.isAfter(round.began)
                    && generation >= round.firstGeneration)
                check(!isWaiting.test(round.letter), "Q16: %s overtakes the redriven %s", record, other);
        }
    }

    void onArrived(Exchange exchange) {
        for (Exchange.Ack ack : exchange.request.acks()) {
            Job job = jobs.get(new Key(ack.partition(), ack.offset()));
            if (ack.type() != Exchange.Ack.ACCEPT || job == null || job.rounds.isEmpty()) continue;
            Round round = job.rounds.getLast();
            round.isAccepted = true;
            if (hasSameSender(round.fetches, exchange) && !mayHoldRecord(job, exchange)) round.accepts.add(exchange);
        }
    }

    /// After a reset, a member can hold the record itself beside its redriven job.
    private boolean mayHoldRecord(Job job, Exchange exchange) {
        ModelRecord record =
                partitions.get(job.record.partition).loadedBy(exchange.node).at(job.record.offset);
        return record != null && !record.storedAsFinished && record.heldBySenderOf(exchange) != null;
    }

    /// Whether an acknowledgement of the offset of `record` may be for its redriven job.
    boolean mayBeMeant(ModelRecord record, Exchange exchange) {
        Job job = jobs.get(new Key(record.partition, record.offset));
        return job != null && hasSameSender(job.fetches, exchange);
    }

    private static boolean hasSameSender(List<Exchange> fetches, Exchange exchange) {
        return fetches.stream()
                .anyMatch(fetch ->
                        fetch.node.equals(exchange.node) && fetch.member().equals(exchange.member()));
    }

    void onAcceptConfirmed(ModelRecord record, Exchange exchange) {
        Job job = jobs.get(new Key(record.partition, record.offset));
        if (job == null || job.rounds.isEmpty() || !job.rounds.getLast().accepts.contains(exchange)) return;
        check(!isUnfinished.test(job.rounds.getLast().letter), "Q15: the accept of %s is not in the ledger", record);
    }

    /// Call it when the ledger has no unfinished letter.
    public void checkEnds() {
        for (Job job : jobs.values()) {
            boolean isInQueue = job.letters.size() == job.rounds.size()
                    && !job.rounds.isEmpty()
                    && !job.rounds.getLast().isTakenBack();
            check(
                    !isInQueue || job.rounds.getLast().isAccepted || !rules.always(GroupRules::deadLetters),
                    "Q15: the redriven %s is lost",
                    job.record);
        }
    }
}
