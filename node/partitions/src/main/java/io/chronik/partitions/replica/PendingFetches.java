package io.chronik.partitions.replica;

import io.chronik.replication.Partition;
import io.chronik.replication.fetch.FetchPoint;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// The follower's side of a replica fetch session: which fetches its partitions are waiting for, which of them the
/// leader has received, and which one a response belongs to. It does no I/O and is owned by the fetcher's lane.
///
/// Responses arrive in request order, and each reflects what the leader had received up to that request. The
/// fetches of a request therefore apply to its own response and to later ones, never to earlier ones.
final class PendingFetches {
    private static final long NOT_SENT = Long.MAX_VALUE;

    record Fetch(ReplicaKey key, Partition partition, FetchPoint point) {}

    /// The content of one request.
    record Sent(List<Fetch> fetches, List<ReplicaKey> forgotten) {}

    private enum State {
        UNSENT,
        SENT,
        /// Held back by the throttle.
        HELD,
        /// The partition has its result, or has stopped fetching.
        DONE
    }

    /// A partition's latest fetch.
    private static final class Entry {
        private Fetch fetch;
        private State state = State.DONE;

        /// The number of the request that carried the fetch.
        private long sentIn = NOT_SENT;

        Entry(Fetch fetch) {
            this.fetch = fetch;
        }
    }

    private final Map<ReplicaKey, Entry> entries = new LinkedHashMap<>();

    /// May also have entries that have since left the state UNSENT.
    private final List<Entry> unsent = new ArrayList<>();

    private final Set<Entry> held = new LinkedHashSet<>();
    private final Set<ReplicaKey> toForget = new LinkedHashSet<>();

    /// How many entries are UNSENT or SENT.
    private int waiting;

    private boolean urgent;
    private long requests;
    private long responses;

    /// Replaces the partition's earlier fetch.
    void add(Fetch fetch) {
        Entry entry = entryOf(fetch);
        urgent |= entry.sentIn == NOT_SENT || !isSamePosition(entry.fetch.point(), fetch.point());
        entry.fetch = fetch;
        enqueue(entry);
    }

    private Entry entryOf(Fetch fetch) {
        Entry entry = entries.get(fetch.key());
        if (entry == null) entries.put(fetch.key(), entry = new Entry(fetch));
        return entry;
    }

    private static boolean isSamePosition(FetchPoint before, FetchPoint now) {
        return before.fetchOffset() == now.fetchOffset() && before.leaderEpoch() == now.leaderEpoch();
    }

    private void enqueue(Entry entry) {
        if (entry.state != State.UNSENT) unsent.add(entry);
        entry.sentIn = NOT_SENT;
        move(entry, State.UNSENT);
    }

    private void move(Entry entry, State next) {
        if (entry.state == State.HELD) held.remove(entry);
        else if (entry.state != State.DONE) waiting--;
        entry.state = next;
        if (next == State.HELD) held.add(entry);
        else if (next != State.DONE) waiting++;
    }

    /// Like [#add], but the fetch is not sent until it is released.
    void addHeld(Fetch fetch) {
        Entry entry = entryOf(fetch);
        entry.fetch = fetch;
        entry.sentIn = NOT_SENT;
        hold(entry);
    }

    /// Removes the partition from the leader's session. A result that is already on its way is still accepted.
    private void hold(Entry entry) {
        if (entry.state == State.SENT) toForget.add(entry.fetch.key());
        move(entry, State.HELD);
    }

    /// Holds back the current fetches that match `toBeHeld`.
    void holdPending(Predicate<Fetch> toBeHeld) {
        for (Entry entry : entries.values()) {
            boolean waits = entry.state == State.UNSENT || entry.state == State.SENT;
            if (waits && toBeHeld.test(entry.fetch)) hold(entry);
        }
    }

    /// Releases the held fetches in order, except those that still match `toBeHeld`.
    void releaseHeld(Predicate<Fetch> toBeHeld) {
        for (Entry entry : List.copyOf(held)) {
            if (!toBeHeld.test(entry.fetch)) enqueue(entry);
        }
    }

    boolean hasHeld() {
        return !held.isEmpty();
    }

    /// The partition has stopped fetching.
    void stop(ReplicaKey key) {
        Entry entry = entries.remove(key);
        if (entry == null) return;
        move(entry, State.DONE);
        toForget.add(key);
    }

    /// Whether there are no fetches other than held ones.
    boolean isEmpty() {
        return waiting == 0;
    }

    boolean hasChanges() {
        return !unsent.isEmpty() || !toForget.isEmpty();
    }

    /// Whether the leader should learn of the changes at once. That is not so for fetches that only repeat their
    /// position, after a response without records.
    boolean hasUrgentChanges() {
        return urgent || !toForget.isEmpty();
    }

    int inFlight() {
        return (int) (requests - responses);
    }

    /// Takes all changes since the last request, for the next one. The leader forgets partitions before it adds
    /// fetches, so a partition can be in both lists.
    Sent send() {
        requests++;
        List<Fetch> fetches = new ArrayList<>(unsent.size());
        for (Entry entry : unsent) {
            if (entry.state != State.UNSENT) continue;
            move(entry, State.SENT);
            entry.sentIn = requests;
            fetches.add(entry.fetch);
        }
        Sent sent = new Sent(fetches, List.copyOf(toForget));
        unsent.clear();
        if (!toForget.isEmpty()) toForget.clear();
        urgent = false;
        return sent;
    }

    /// The response to the oldest in-flight request has arrived. Call [#complete] for each of its partitions next.
    void onResponse() {
        responses++;
    }

    /// The fetch that the response's entry for `key` belongs to. Empty if the partition no longer waits for it.
    Optional<Fetch> complete(ReplicaKey key) {
        Entry entry = entries.get(key);
        if (entry == null || entry.state == State.DONE || entry.sentIn > responses) return Optional.empty();
        move(entry, State.DONE);
        return Optional.of(entry.fetch);
    }

    /// The session is lost. All pending fetches that are not held are sent again.
    void restart() {
        responses = requests;
        toForget.clear();
        unsent.clear();
        for (Entry entry : entries.values()) {
            entry.sentIn = NOT_SENT;
            if (entry.state == State.SENT) move(entry, State.UNSENT);
            if (entry.state == State.UNSENT) unsent.add(entry);
        }
    }
}
