package io.chronik.net.listener;

import io.chronik.base.Wakeups;
import io.chronik.net.NetworkSettings;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The connections of one event loop. Delivers the responses that other threads complete, and checks the
/// connections' deadlines.
final class EventLoopConnections {
    private final EventLoop loop;
    private final long sweepMs;
    private final CompletedRequests answered = new CompletedRequests();
    private final Runnable wake = this::wake;
    private final Runnable drain = this::drain;
    /// Touched on the loop only.
    private final Set<KafkaConnection> open = new HashSet<>();

    private final List<KafkaConnection> touched = new ArrayList<>();
    private boolean sweeping;
    private long sweepDueNs;

    EventLoopConnections(EventLoop loop, NetworkSettings settings) {
        this.loop = loop;
        this.sweepMs = Math.clamp(Math.min(settings.frameMs(), settings.idleMs()) / 4, 10, 1000);
    }

    EventLoop loop() {
        return loop;
    }

    void add(KafkaConnection connection) {
        open.add(connection);
        if (!sweeping) scheduleSweep();
        sweeping = true;
    }

    void remove(KafkaConnection connection) {
        open.remove(connection);
    }

    /// Call it on the loop.
    List<KafkaConnection> open() {
        return List.copyOf(open);
    }

    /// Thread-safe.
    void onAnswered(InFlightRequest request) {
        if (answered.push(request)) Wakeups.submit(wake);
    }

    private void wake() {
        try {
            loop.execute(drain);
        } catch (RejectedExecutionException e) {
            discard(answered.takeAll());
        }
    }

    private void drain() {
        for (InFlightRequest request = answered.takeAll(); request != null; ) {
            InFlightRequest below = request.below;
            request.below = null;
            KafkaConnection connection = request.owner();
            if (connection.acceptAnswer(request)) touched.add(connection);
            request = below;
        }
        touched.forEach(KafkaConnection::sendReady);
        touched.clear();
    }

    /// The loop has stopped, and all its connections are closed.
    private static void discard(@Nullable InFlightRequest top) {
        for (InFlightRequest request = top; request != null; request = request.below) request.discard();
    }

    private void scheduleSweep() {
        sweepDueNs = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(sweepMs);
        var _ = loop.schedule(this::sweep, sweepMs, TimeUnit.MILLISECONDS);
    }

    private void sweep() {
        long nowNs = System.nanoTime();
        long pausedNs = Math.max(0, nowNs - sweepDueNs);
        for (KafkaConnection connection : open()) connection.checkDeadlines(nowNs, pausedNs);
        sweeping = !open.isEmpty();
        if (sweeping) scheduleSweep();
    }
}
