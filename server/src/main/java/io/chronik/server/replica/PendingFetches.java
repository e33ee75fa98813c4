package io.chronik.server.replica;

import io.chronik.replication.FetchPoint;
import io.chronik.replication.Partition;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.function.Predicate;

/// The follower's side of a replica fetch session: which fetches its partitions are waiting for, which of them the
/// leader has received, and which one a response belongs to. It does no I/O and is owned by the fetcher's lane.
///
/// Responses arrive in request order, and each reflects what the leader had received up to that request. The
/// fetches of a request therefore apply to its own response and to later ones, never to earlier ones.
final class PendingFetches {
    record Fetch(Partition partition, FetchPoint point) {
        ReplicaKey key() {
            return ReplicaKey.of(partition.id());
        }
    }

    /// The content of one request.
    record Sent(List<Fetch> fetches, List<ReplicaKey> forgotten) {}

    /// The latest fetch of each partition, until it has a result.
    private final Map<ReplicaKey, Fetch> newest = new LinkedHashMap<>();

    private final Map<ReplicaKey, Fetch> unsent = new LinkedHashMap<>();
    /// The fetches that the throttle holds back.
    private final Map<ReplicaKey, Fetch> held = new LinkedHashMap<>();

    private final Set<ReplicaKey> toForget = new LinkedHashSet<>();
    private final Queue<Sent> inFlight = new ArrayDeque<>();

    /// The fetches that the leader had received and not completed when it built the last response.
    private final Map<ReplicaKey, Fetch> received = new HashMap<>();

    void add(Fetch fetch) {
        ReplicaKey key = fetch.key();
        newest.put(key, fetch);
        unsent.put(key, fetch);
        toForget.remove(key);
        held.remove(key);
    }

    /// Holds the fetch back until it is released, and removes the partition from the leader's session. A result
    /// that is already on its way is still accepted.
    void hold(Fetch fetch) {
        ReplicaKey key = fetch.key();
        boolean wasSent = newest.put(key, fetch) != null && unsent.remove(key) == null && !held.containsKey(key);
        if (wasSent) toForget.add(key);
        held.put(key, fetch);
    }

    /// Holds back the current fetches that match `toBeHeld`.
    void holdPending(Predicate<Fetch> toBeHeld) {
        for (Fetch fetch : List.copyOf(newest.values())) {
            if (!held.containsKey(fetch.key()) && toBeHeld.test(fetch)) hold(fetch);
        }
    }

    /// Releases the held fetches in order, except those that still match `toBeHeld`.
    void releaseHeld(Predicate<Fetch> toBeHeld) {
        for (Fetch fetch : List.copyOf(held.values())) {
            if (!toBeHeld.test(fetch)) add(fetch);
        }
    }

    boolean hasHeld() {
        return !held.isEmpty();
    }

    /// The partition has stopped fetching.
    void stop(ReplicaKey key) {
        held.remove(key);
        unsent.remove(key);
        if (newest.remove(key) != null) toForget.add(key);
    }

    /// Whether there are no fetches other than held ones.
    boolean isEmpty() {
        return newest.size() == held.size();
    }

    boolean hasChanges() {
        return !unsent.isEmpty() || !toForget.isEmpty();
    }

    int inFlight() {
        return inFlight.size();
    }

    /// Takes all changes since the last request, for the next one.
    Sent send() {
        Sent sent = new Sent(List.copyOf(unsent.values()), List.copyOf(toForget));
        unsent.clear();
        toForget.clear();
        inFlight.add(sent);
        return sent;
    }

    /// The response to the oldest in-flight request has arrived. Call [#complete] for each of its partitions next.
    void onResponse() {
        Sent sent = inFlight.remove();
        sent.forgotten.forEach(received::remove);
        for (Fetch fetch : sent.fetches) received.put(fetch.key(), fetch);
    }

    /// The fetch that the response's entry for `key` belongs to. Empty if the partition no longer waits for it.
    Optional<Fetch> complete(ReplicaKey key) {
        Fetch fetch = received.remove(key);
        if (fetch == null || !newest.remove(key, fetch)) return Optional.empty();
        held.remove(key);
        return Optional.of(fetch);
    }

    /// The session is lost. All pending fetches that are not held are sent again.
    void restart() {
        inFlight.clear();
        received.clear();
        toForget.clear();
        unsent.clear();
        unsent.putAll(newest);
        unsent.keySet().removeAll(held.keySet());
    }
}
