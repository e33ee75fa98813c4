package io.chronik.groups.monitoring;

import io.chronik.admin.group.GroupHistory;
import io.chronik.admin.group.GroupHistory.Event;
import io.chronik.admin.group.GroupHistory.Lag;
import io.chronik.protocol.stats.StatsSample;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The recent events and lag of one group, from its requests and from periodic samples. Times are wall-clock times.
/// Any thread.
final class GroupTimeline {
    static final int MAX_EVENTS = 100;
    private static final int MAX_TEXT = 200;
    /// It names up to three topics twice before it says what is wrong.
    private static final int MAX_WAITING_TEXT = 1_000;

    /// Who has spoken so shortly before a look may be on its way in or out.
    private static final long UNDER_WAY_MS = 1_000;

    record Member(String id, String clientId, String host) {}

    private record Heard(Member member, long timeMs) {}

    private final Map<String, Heard> members = new LinkedHashMap<>();
    private final ArrayDeque<Event> events = new ArrayDeque<>();
    private final ArrayDeque<Lag> lags = new ArrayDeque<>();
    private final Map<String, Long> counts = new TreeMap<>();
    private String waitingFor = "";

    synchronized void onHeard(Member member, long nowMs) {
        members.put(member.id, new Heard(member, nowMs));
    }

    synchronized void onJoined(Member member, String reason, long nowMs) {
        add(members.containsKey(member.id) ? "rejoined" : "joined", member, reason, nowMs);
        onHeard(member, nowMs);
    }

    /// An administrator may have asked for it: so the member is told of as it was known.
    synchronized void onLeft(Member member, String reason, long nowMs) {
        Heard known = members.remove(member.id);
        add("left", known == null ? member : known.member, reason, nowMs);
    }

    /// A client that insists is told of once.
    synchronized void onFenced(Member member, String reason, long nowMs) {
        members.remove(member.id);
        Event last = events.peekLast();
        if (last == null || !last.event().equals("fenced") || !last.memberId().equals(brief(member.id)))
            add("fenced", member, reason, nowMs);
    }

    /// `reason` is why a streams group gets no tasks, and empty if nothing is wrong. Only a change is an event.
    synchronized void onWaiting(Member member, String reason, long nowMs) {
        String shown = brief(reason, MAX_WAITING_TEXT);
        if (!shown.isEmpty() && !shown.equals(waitingFor)) add("waiting", member, shown, MAX_WAITING_TEXT, nowMs);
        waitingFor = shown;
    }

    synchronized void onReset(Member by, String how, long nowMs) {
        add("reset", by, how, nowMs);
    }

    /// A look that began at `lookedMs` has found these members. Others are gone without a word.
    synchronized void onSample(Set<String> present, long lookedMs, long nowMs) {
        for (Heard known : List.copyOf(members.values())) {
            if (present.contains(known.member.id) || lookedMs - known.timeMs < UNDER_WAY_MS) continue;
            members.remove(known.member.id);
            add(
                    "expired",
                    known.member,
                    "removed by the coordinator, " + (lookedMs - known.timeMs) / 1_000 + " s after its last heartbeat",
                    nowMs);
        }
        for (String id : present) {
            if (members.containsKey(id)) continue;
            boolean hasJustGone = events.stream()
                    .anyMatch(event ->
                            event.timeMs() >= lookedMs && event.memberId().equals(brief(id)));
            if (!hasJustGone) members.put(id, new Heard(new Member(id, "", ""), lookedMs));
        }
    }

    synchronized void onLag(long records, long nowMs) {
        if (lags.size() == StatsSample.STEPS) lags.removeFirst();
        lags.addLast(new Lag(nowMs, records));
    }

    synchronized GroupHistory history() {
        return new GroupHistory(List.copyOf(events), List.copyOf(lags));
    }

    /// The counts of all events that there were, by their kind.
    synchronized Map<String, Long> counts() {
        return new TreeMap<>(counts);
    }

    private void add(String event, Member member, String reason, long nowMs) {
        add(event, member, reason, MAX_TEXT, nowMs);
    }

    private void add(String event, Member member, String reason, int maxReason, long nowMs) {
        if (events.size() == MAX_EVENTS) events.removeFirst();
        events.addLast(new Event(
                nowMs, event, brief(member.id), brief(member.clientId), member.host, brief(reason, maxReason)));
        counts.merge(event, 1L, Long::sum);
    }

    private static String brief(String text) {
        return brief(text, MAX_TEXT);
    }

    private static String brief(String text, int maxLength) {
        return text.codePointCount(0, text.length()) <= maxLength
                ? text
                : text.substring(0, text.offsetByCodePoints(0, maxLength)) + "…";
    }
}
