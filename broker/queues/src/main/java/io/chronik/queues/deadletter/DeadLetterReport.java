package io.chronik.queues.deadletter;

import io.chronik.api.HealthChecks;
import io.chronik.base.SchemaBinding;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// What the outboxes of a node have written and still hold, and what has become of its redriven records, for
/// metrics, health findings and the log. Thread-safe.
public final class DeadLetterReport {
    private static final Logger LOG = LoggerFactory.getLogger(DeadLetterReport.class);
    private static final long LOG_INTERVAL_MS = 60_000;
    private static final int MAX_FINDINGS = 10;
    private static final long LOSS_FINDING_MS = 24 * 3_600_000L;

    private static final long REDRIVE_FINDING_MS = 3_600_000;

    private record Backlog(
            Letters letters, long count, @Nullable String stall) {}

    private record Line(String groupId, String message) {}

    /// A finding that is shown for a day.
    ///
    /// @param count of the records that it is about, if it adds them up
    private record Incident(String finding, long count, long atMs) {}

    private final LongSupplier nowMs;

    /// Keyed by route: dead letters whose schema ids are looked up in another context than that of their source.
    private final Map<String, Incident> misreadings = new TreeMap<>();

    /// Keyed by group: dead letters that have no copy, because their records were gone.
    private final Map<String, Incident> losses = new TreeMap<>();

    private final Map<Outbox, Backlog> backlogs = new LinkedHashMap<>();
    private final Map<Line, Long> loggedAtMs = new HashMap<>();
    private long writtenCount;
    private long redrivenCount;
    private long lostCount;
    private long lostAtMs;

    DeadLetterReport(LongSupplier nowMs) {
        this.nowMs = nowMs;
    }

    /// Call it on the outbox's lane.
    synchronized void onBacklog(Outbox outbox, Letters letters, long count) {
        String stall = outbox.stall().orElse(null);
        backlogs.put(outbox, new Backlog(letters, count, stall));
        if (stall != null) warn(letters.groupId(), letters.source(), "reason", stall, "dead letters are stalled");
    }

    synchronized void onIdle(Outbox outbox) {
        backlogs.remove(outbox);
    }

    synchronized void onDestination(Letters letters, Destination.Ready to) {
        String topic = to.partition().topic();
        String route = letters.source().topic() + " in " + topic;
        misreadings.remove(route);
        if (to.otherContext().isEmpty()) return;
        String finding = "the dead letters of " + route + " are decoded in another schema context than their"
                + " source, so they can show wrong fields. Use a dead-letter topic for each context. "
                + Destination.alter(
                        topic, SchemaBinding.CONTEXT + "=" + to.otherContext().get());
        misreadings.put(route, new Incident(finding, 0, nowMs.getAsLong()));
    }

    synchronized void onWritten(Letters letters, int count, int withoutOriginal) {
        writtenCount += count;
        if (withoutOriginal == 0) return;
        forgetOld(losses);
        Incident earlier = losses.get(letters.groupId());
        long total = withoutOriginal + (earlier == null ? 0 : earlier.count);
        losses.put(letters.groupId(), new Incident(lossFinding(letters, total), total, nowMs.getAsLong()));
        warn(
                letters.groupId(),
                letters.source(),
                "records",
                withoutOriginal,
                "failed records were deleted or compacted before they could be copied to the dead-letter topic");
    }

    public synchronized void onRedriven(long count) {
        redrivenCount += count;
    }

    public synchronized void onRedrivenLost(String groupId, TopicIdPartition source) {
        lostCount++;
        lostAtMs = nowMs.getAsLong();
        warn(groupId, source, "nodeTotal", lostCount, "redriven records were deleted before the group received them");
    }

    public synchronized void onRedriveFailed(String groupId, TopicIdPartition source, String message, Errors error) {
        warn(groupId, source, "error", error, message);
    }

    private void forgetOld(Map<String, Incident> incidents) {
        incidents.values().removeIf(incident -> nowMs.getAsLong() - incident.atMs > LOSS_FINDING_MS);
    }

    /// Logs each message once a minute for each group.
    private void warn(String groupId, TopicIdPartition source, String key, Object value, String message) {
        long now = nowMs.getAsLong();
        Line line = new Line(groupId, message);
        Long lastMs = loggedAtMs.get(line);
        if (lastMs != null && now - lastMs < LOG_INTERVAL_MS) return;
        loggedAtMs.values().removeIf(atMs -> now - atMs >= LOG_INTERVAL_MS);
        loggedAtMs.put(line, now);
        LOG.atWarn()
                .addKeyValue("group", groupId)
                .addKeyValue("partition", source.topicPartition())
                .addKeyValue(key, value)
                .log(message);
    }

    public synchronized long writtenCount() {
        return writtenCount;
    }

    /// The dead letters that clients of this node have returned.
    public synchronized long redrivenCount() {
        return redrivenCount;
    }

    /// The redriven records that were deleted before their group received them.
    public synchronized long lostCount() {
        return lostCount;
    }

    /// How many outboxes are stalled.
    public synchronized long stalledCount() {
        return backlogs.values().stream().filter(one -> one.stall() != null).count();
    }

    /// One sentence for each group whose dead letters are stalled, and for a day for each loss or misreading.
    /// Lost redriven records are reported for an hour.
    public synchronized List<String> findings() {
        Map<String, List<Backlog>> byGroup = backlogs.values().stream()
                .filter(one -> one.stall != null)
                .collect(Collectors.groupingBy(one -> one.letters.groupId(), TreeMap::new, Collectors.toList()));
        List<String> findings = new ArrayList<>(HealthChecks.firstOf(
                byGroup.values().stream().map(DeadLetterReport::finding).toList(),
                MAX_FINDINGS,
                "share groups cannot write their dead letters"));
        findings.addAll(recent(losses, "share groups have lost failed records"));
        findings.addAll(recent(misreadings, "topics have dead letters in another schema context"));
        if (lostCount > 0 && nowMs.getAsLong() - lostAtMs <= REDRIVE_FINDING_MS)
            findings.add("redriven records were deleted before their share group received them (" + lostCount
                    + " since this node started): raise the retention of the dead-letter topic, or without copies that of the"
                    + " source, and keep the group's consumers running after a redrive");
        return findings;
    }

    private List<String> recent(Map<String, Incident> incidents, String others) {
        forgetOld(incidents);
        return HealthChecks.firstOf(
                incidents.values().stream().map(Incident::finding).toList(), MAX_FINDINGS, others);
    }

    private static String lossFinding(Letters latest, long count) {
        return "failed records of share group " + groupOf(latest) + " were deleted before they were copied ("
                + count + ", the latest in " + latest.source().topicPartition()
                + "), so their dead letters are without content: those with the header __chronik.dlq.copy=false name"
                + " the offsets to produce again";
    }

    private static String groupOf(Letters letters) {
        return letters.groupId().replaceAll("\\p{Cntrl}", "?");
    }

    private static String finding(List<Backlog> stalled) {
        Backlog first = stalled.getFirst();
        String partitions = first.letters().source().topicPartition() + (stalled.size() > 1 ? " and others" : "");
        return "the dead letters of share group " + groupOf(first.letters())
                + " are stalled (" + stalled.stream().mapToLong(Backlog::count).sum() + " waiting in " + partitions
                + "): " + first.stall();
    }
}
