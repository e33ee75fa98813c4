package io.chronik.it.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// What the consumers of a queue have seen and done, by job number. Thread-safe.
final class QueueHistory {
    /// Jobs that a consumer has accepted or rejected, whether or not the cluster confirmed it.
    private final BitSet settled = new BitSet();

    private final BitSet accepted = new BitSet();
    private final BitSet confirmed = new BitSet();

    /// Jobs that were not settled when the next one of their key was delivered.
    private final BitSet overtaken = new BitSet();

    private final List<String> violations = new ArrayList<>();
    private final Map<Integer, Long> lastConfirmedDeliveryNs = new HashMap<>();
    private long deliveries;

    synchronized void onDelivery(Job job, long nowMs) {
        deliveries++;
        if (nowMs < job.dueMs()) violations.add(job + " was delivered at " + nowMs);
        job.previousOfKey().stream().filter(previous -> !settled.get(previous)).forEach(overtaken::set);
    }

    synchronized void onAccept(Job job) {
        accepted.set(job.number());
        settled.set(job.number());
    }

    synchronized void onReject(Job job) {
        settled.set(job.number());
    }

    /// A consumer can still find a job in its buffer that a dead leader sent, but it cannot accept that one. So it is
    /// a second confirmation that shows a second delivery.
    synchronized void onAcceptConfirmed(Job job, int partition, long deliveredNs) {
        if (confirmed.get(job.number())) violations.add(job + " was delivered again after a confirmed accept");
        confirmed.set(job.number());
        lastConfirmedDeliveryNs.merge(partition, deliveredNs, Math::max);
    }

    /// When the partition last delivered a job whose accept was confirmed.
    synchronized long lastServedNs(int partition) {
        return lastConfirmedDeliveryNs.getOrDefault(partition, Long.MIN_VALUE);
    }

    synchronized long deliveries() {
        return deliveries;
    }

    /// A job that used up its delivery attempts in the faults is a dead letter too, and frees its key.
    synchronized void verify(int jobs, BitSet deadLetters) {
        assertThat(violations).isEmpty();
        BitSet lost = new BitSet();
        lost.set(0, jobs);
        lost.andNot(accepted);
        assertThat(firstOutside(lost, deadLetters))
                .as("jobs that were neither accepted nor dead-lettered")
                .isEmpty();
        assertThat(firstOutside(overtaken, deadLetters))
                .as("jobs that the next one of their key overtook")
                .isEmpty();
        assertThat(deadLetters.stream().filter(confirmed::get).limit(10))
                .as("dead letters of accepted jobs")
                .isEmpty();
    }

    private static List<Integer> firstOutside(BitSet jobs, BitSet excused) {
        return jobs.stream().filter(job -> !excused.get(job)).limit(10).boxed().toList();
    }
}
