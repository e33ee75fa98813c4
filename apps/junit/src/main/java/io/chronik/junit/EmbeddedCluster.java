package io.chronik.junit;

import io.chronik.junit.bridge.Hosted;
import io.chronik.junit.bridge.Hosted.Addresses;
import io.chronik.junit.process.HostProcess;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;

/// A cluster in the child process. Its addresses are known at once, and it starts in the background. Test classes
/// that share it take turns. Thread-safe.
final class EmbeddedCluster {
    private final HostProcess process = HostProcess.shared();
    private final Hosted hosted = process.newCluster();
    private final ReentrantLock turn = new ReentrantLock(true);
    private final Set<String> addedTopics = ConcurrentHashMap.newKeySet();
    private final Addresses addresses;
    private volatile ClusterSpec spec;
    private volatile CompletableFuture<Void> ready = CompletableFuture.completedFuture(null);

    EmbeddedCluster(ClusterSpec spec) {
        this.spec = spec;
        addresses = hosted.open(spec.ports(), spec.settings());
        enqueue(() -> {
            configure(spec.settings());
            hosted.declare(spec.topics());
        });
    }

    ClusterSpec spec() {
        return spec;
    }

    /// The topics that were created through a [SpringBroker], which adds to this set.
    Set<String> addedTopics() {
        return addedTopics;
    }

    Addresses addresses() {
        return addresses;
    }

    String httpUrl() {
        return addresses.http().contains("://") ? addresses.http() : "http://" + addresses.http();
    }

    String jdbcUrl() {
        return "jdbc:postgresql://" + addresses.postgres() + "/chronik";
    }

    /// Waits for the work in the background.
    Hosted hosted() {
        try {
            ready.join();
            return hosted;
        } catch (CompletionException e) {
            throw new IllegalStateException(
                    Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        }
    }

    boolean isUsable() {
        return process.isAlive() && !ready.isCompletedExceptionally();
    }

    /// Hands the cluster to an unrelated test class with the same settings.
    synchronized void reuseFor(ClusterSpec next) {
        spec = next;
        enqueue(() -> hosted.reset(next.topics()));
    }

    /// Adds what was not known at the start. Other settings take a restart, which keeps addresses and data.
    synchronized void require(ClusterSpec more) {
        ClusterSpec all = spec.and(more);
        if (!all.settings().equals(spec.settings())) enqueue(() -> configure(all.settings()));
        if (!all.topics().equals(spec.topics())) enqueue(() -> hosted.declare(all.topics()));
        spec = all;
    }

    /// Reentrant, since a test can have two extensions.
    void takeTurn() {
        turn.lock();
    }

    void endTurn() {
        turn.unlock();
    }

    /// Does not wait for a turn: Spring holds a lock of its own here, which a running test may need.
    void onApplicationStart() {
        onSetUp();
        enqueue(hosted::onApplicationStart);
    }

    void onApplicationEnd() {
        enqueue(hosted::onApplicationEnd);
    }

    /// Does nothing during another thread's turn.
    void onSetUp() {
        if (!turn.tryLock()) return;
        try {
            enqueue(hosted::onSetUp);
        } finally {
            turn.unlock();
        }
    }

    /// Waits only if the next cluster may need the same ports.
    void close() {
        var closed = ready.whenCompleteAsync((done, failure) -> hosted.close(), HostProcess::inBackground);
        if (spec.mayHaveFixedPorts()) closed.exceptionally(failure -> null).join();
    }

    private void configure(Map<String, String> settings) {
        hosted.configure(settings).forEach(notice -> System.err.println("chronik-junit: " + notice));
    }

    private synchronized void enqueue(Runnable work) {
        ready = ready.thenRunAsync(work, HostProcess::inBackground);
    }
}
