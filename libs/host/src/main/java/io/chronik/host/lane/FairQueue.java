package io.chronik.host.lane;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Lets a few requests run at a time, while others wait. Clients take turns, and none can keep the others out of a
/// full queue. A client is any value with `equals`. Thread-safe.
public final class FairQueue {
    private final int maxRunning;
    private final int maxWaiting;
    private final Set<Turn> running = new HashSet<>();

    /// The next client comes first. No queue is empty.
    private final LinkedHashMap<Object, Deque<Turn>> waiting = new LinkedHashMap<>();

    private int waitingCount;

    /// Completes with true when the request may run, or with false when there is no room for it.
    public static final class Turn extends CompletableFuture<Boolean> {
        private final Object client;

        private Turn(Object client) {
            this.client = client;
        }

        /// Whether the request may run. False also after `waitMs`, and if the thread is interrupted.
        public boolean await(long waitMs) {
            try {
                return get(waitMs, TimeUnit.MILLISECONDS);
            } catch (ExecutionException | TimeoutException _) {
                return false;
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                return false;
            }
        }
    }

    public FairQueue(int maxRunning, int maxWaiting) {
        this.maxRunning = maxRunning;
        this.maxWaiting = maxWaiting;
    }

    /// Pass the result to [#leave] in any case.
    public synchronized Turn enter(Object client) {
        Turn turn = new Turn(client);
        if (running.size() >= maxRunning && waitingCount >= maxWaiting && !makeRoomFor(client)) {
            turn.complete(false);
            return turn;
        }
        waiting.computeIfAbsent(client, _ -> new ArrayDeque<>()).add(turn);
        waitingCount++;
        admit();
        return turn;
    }

    /// Rejects the newest request of the client that has the most waiting, if those are at least two more than this
    /// client's. Returns whether it did.
    public synchronized boolean makeRoomFor(Object client) {
        Deque<Turn> none = new ArrayDeque<>(0);
        Deque<Turn> longest = waiting.values().stream()
                .max(Comparator.comparingInt(Deque::size))
                .orElse(none);
        if (longest.size() < waiting.getOrDefault(client, none).size() + 2) return false;
        waitingCount--;
        longest.removeLast().complete(false);
        return true;
    }

    public synchronized void leave(Turn turn) {
        Deque<Turn> own = waiting.get(turn.client);
        if (running.remove(turn)) admit();
        else if (own != null && own.remove(turn)) {
            waitingCount--;
            if (own.isEmpty()) waiting.remove(turn.client);
        }
    }

    public synchronized int runningCount() {
        return running.size();
    }

    public synchronized int waitingCount() {
        return waitingCount;
    }

    private void admit() {
        if (running.size() >= maxRunning || waiting.isEmpty()) return;
        Deque<Turn> next = waiting.pollFirstEntry().getValue();
        Turn turn = next.remove();
        if (!next.isEmpty()) waiting.put(turn.client, next);
        waitingCount--;
        running.add(turn);
        turn.complete(true);
    }
}
