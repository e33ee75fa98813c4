package io.chronik.net.listener;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.channel.EventLoop;
import java.util.concurrent.atomic.AtomicInteger;

/// The time during which a connection processes no requests because its client has exceeded a quota. Used on the
/// connection's event loop, except for [#begin].
final class ThrottlePause {
    private final EventLoop loop;
    private final Runnable ended;
    /// Calls of [#begin] on their way to the loop. The throttled response can get there first.
    private final AtomicInteger beginning = new AtomicInteger();

    private boolean on;
    private long untilNs;

    /// `ended` runs when the pause is over, possibly after the connection has closed.
    ThrottlePause(EventLoop loop, Runnable ended) {
        this.loop = loop;
        this.ended = ended;
    }

    boolean isOn() {
        return on || beginning.get() > 0;
    }

    /// Pauses for the next `ms`. A longer pause that is in effect is not shortened. Thread-safe.
    void begin(long ms) {
        long wantedNs = System.nanoTime() + MILLISECONDS.toNanos(ms);
        beginning.incrementAndGet();
        if (loop.inEventLoop()) extend(wantedNs);
        else loop.execute(() -> extend(wantedNs));
    }

    private void extend(long wantedNs) {
        beginning.decrementAndGet();
        if (on && wantedNs - untilNs <= 0) return;
        untilNs = wantedNs;
        if (!on) awaitEnd();
        on = true;
    }

    private void awaitEnd() {
        var _ = loop.schedule(this::look, untilNs - System.nanoTime(), NANOSECONDS);
    }

    private void look() {
        on = untilNs - System.nanoTime() > 0;
        if (on) awaitEnd();
        else ended.run();
    }
}
