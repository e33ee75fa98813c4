package io.chronik.queues.status;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.api.metrics.MetricFamilies.Family;
import io.chronik.queues.partition.Totals;
import io.chronik.queues.partition.Totals.Outcome;
import java.util.Locale;
import java.util.Map;

/// The Prometheus metrics of share groups.
final class QueueMetrics {
    private static final double MS_PER_SECOND = 1_000;

    private QueueMetrics() {}

    /// `outcomes` are those of [Outcomes#update].
    static void collect(MetricFamilies families, QueueMonitor.Report report, Map<String, Totals> outcomes) {
        Family members = families.gauge("chronik_share_members", "Members of the share group.", "group");
        report.members().forEach((group, count) -> members.add(count, group));
        Family omitted = families.gauge(
                "chronik_share_omitted_queues",
                "Pairs of share group and topic that have no series, because this node coordinates too many.");
        if (!report.members().isEmpty()) omitted.add(report.omitted());
        families.omit("share_coordinator", report.isComplete() ? 0 : 1);
        collectQueues(families, report);
        Family counts = families.counter(
                "chronik_share_outcomes",
                "Records of the partitions that this node leads, by outcome: delivered, accepted, released, rejected,"
                        + " lock_expired, dead_lettered, discarded (given up without a dead-letter topic),"
                        + " removed_by_retention or invalid_due_time.",
                "group",
                "outcome");
        families.omit("share_outcomes", (long) outcomes.size() - QueueMonitor.MAX_GROUPS);
        outcomes.entrySet().stream().limit(QueueMonitor.MAX_GROUPS).forEach(group -> {
            for (Outcome kind : Outcome.values())
                counts.add(
                        group.getValue().of(kind), group.getKey(), kind.name().toLowerCase(Locale.ROOT));
        });
    }

    private static void collectQueues(MetricFamilies families, QueueMonitor.Report report) {
        Family records = families.gauge(
                "chronik_share_records",
                "Records of the share group, by state: waiting, in_flight, backing_off, delayed, blocked_by_key,"
                        + " dead_lettering or dead (given up, even if redriven since).",
                "group",
                "topic",
                "state");
        Family lag = families.gauge(
                "chronik_share_lag",
                "Unfinished records of the share group, including delayed ones.",
                "group",
                "topic");
        Family age = families.gauge(
                "chronik_share_oldest_record_age_seconds",
                "How long the share group's oldest unfinished record has been due.",
                "group",
                "topic");
        Family stalled = families.gauge(
                "chronik_share_stalled_partitions",
                "Partitions in which the share group is stalled. There is a series only for a reason that applies.",
                "group",
                "topic",
                "reason");
        Family unavailable = families.gauge(
                "chronik_share_unavailable_partitions",
                "Partitions whose leader did not report the share group's state.",
                "group",
                "topic");
        for (QueueSummary queue : report.queues()) {
            queue.records().ifPresent(counts -> {
                lag.add(counts.unfinished(), queue.group(), queue.topic());
                records.add(counts.waiting(), queue.group(), queue.topic(), "waiting");
                records.add(counts.inFlight(), queue.group(), queue.topic(), "in_flight");
                records.add(counts.backingOff(), queue.group(), queue.topic(), "backing_off");
                records.add(counts.delayed(), queue.group(), queue.topic(), "delayed");
                records.add(counts.blockedByKey(), queue.group(), queue.topic(), "blocked_by_key");
                records.add(counts.deadLettering(), queue.group(), queue.topic(), "dead_lettering");
                records.add(counts.dead(), queue.group(), queue.topic(), "dead");
            });
            queue.oldestAgeMs().ifPresent(ageMs -> age.add(ageMs / MS_PER_SECOND, queue.group(), queue.topic()));
            queue.stalled().forEach((reason, count) -> stalled.add(count, queue.group(), queue.topic(), reason));
            unavailable.add(queue.unavailable(), queue.group(), queue.topic());
        }
    }
}
