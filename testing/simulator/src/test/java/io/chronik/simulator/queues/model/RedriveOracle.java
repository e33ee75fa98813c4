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
public final class RedriveOracle {
    /// The dead letter at `offset`, of a record in the data partition `partition`.
    public record Letter(int partition, long offset) {}

    private record Key(int partition, long offset) {}

    /// One return of a job.
    private static final class Round {
        final Letter letter;
        final Moment began;
        final List<Exchange> fetches = new ArrayList<>();
        final List<Exchange> accepts = new ArrayList<>();
        boolean isAccepted;

        Round(Letter letter, Moment began) {
            this.letter = letter;
            this.began = began;
        }
    }

    /// @param letters the first of each failure
    private record Job(ModelRecord record, List<Letter> letters, List<Round> rounds) {}

    private final Cluster cluster;
    private final RuleHistory.Span rules;
    private final Supplier<Moment> now;
    private final Set<Situation> seen;
    private final long clockSkewMs;
    private final Map<Key, Job> jobs = new LinkedHashMap<>();
    private Predicate<Letter> isUnfinished = _ -> false;
    private Predicate<Letter> isWaiting = _ -> false;

    RedriveOracle(
            Cluster cluster, RuleHistory.Span rules, Supplier<Moment> now, Set<Situation> seen, long clockSkewMs) {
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
                new Key(record.partition, record.offset), _ -> new Job(record, new ArrayList<>(), new ArrayList<>()));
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
            job.rounds.add(new Round(job.letters.getLast(), now.get()));
            picked.add(job.letters.getLast());
        }
        return picked;
    }

    private boolean isDead(Job job) {
        if (job.letters.size() == job.rounds.size()) return false;
        if (job.rounds.isEmpty())
            return job.record.storedAsFinished && job.record.transaction == ModelRecord.Transaction.COMMITTED;
        return !job.rounds.getLast().isAccepted && !isUnfinished.test(job.rounds.getLast().letter);
    }

    public void onAcquired(Exchange fetch, int partition, Map<Long, Integer> counts, Map<Long, Content> contents) {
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
            job.rounds.getLast().fetches.add(fetch);
            seen.add(Situation.REDRIVEN);
        });
    }

    /// `record` is delivered, and must follow the redriven jobs of its key below `endOffset`. A letter on the bad
    /// machine may be unreadable, and then holds back nothing.
    void checkOrder(ModelRecord record, long endOffset, Exchange fetch) {
        String key = record.content.key();
        if (key == null || !rules.always(GroupRules::keyOrder) || cluster.has(Feature.BAD_MACHINE)) return;
        for (Job job : jobs.values()) {
            ModelRecord other = job.record;
            if (job.rounds.isEmpty() || other.partition != record.partition || other.offset >= endOffset) continue;
            Round round = job.rounds.getLast();
            if (key.equals(other.content.key()) && fetch.arrived.isAfter(round.began))
                check(!isWaiting.test(round.letter), "Q16: %s overtakes the redriven %s", record, other);
        }
    }

    void onArrived(Exchange exchange) {
        for (Exchange.Ack ack : exchange.request.acks()) {
            Job job = jobs.get(new Key(ack.partition(), ack.offset()));
            if (ack.type() != Exchange.Ack.ACCEPT || job == null || job.rounds.isEmpty()) continue;
            Round round = job.rounds.getLast();
            round.isAccepted = true;
            if (round.fetches.stream()
                    .anyMatch(fetch ->
                            fetch.node.equals(exchange.node) && fetch.member().equals(exchange.member())))
                round.accepts.add(exchange);
        }
    }

    void onAcceptConfirmed(ModelRecord record, Exchange exchange) {
        Job job = jobs.get(new Key(record.partition, record.offset));
        if (job == null || job.rounds.isEmpty() || !job.rounds.getLast().accepts.contains(exchange)) return;
        check(!isUnfinished.test(job.rounds.getLast().letter), "Q15: the accept of %s is not in the ledger", record);
    }

    /// Call it when the ledger has no unfinished letter.
    public void checkEnds() {
        for (Job job : jobs.values()) {
            boolean isInQueue = job.letters.size() == job.rounds.size() && !job.rounds.isEmpty();
            check(
                    !isInQueue || job.rounds.getLast().isAccepted || !rules.always(GroupRules::deadLetters),
                    "Q15: the redriven %s is lost",
                    job.record);
        }
    }
}
