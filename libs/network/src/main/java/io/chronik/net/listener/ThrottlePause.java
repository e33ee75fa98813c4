package io.chronik.net.listener;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.channel.EventLoop;

/// The time during which a connection processes no requests because its client has exceeded a quota. Used on the
/// connection's event loop, except for [#begin].
final class ThrottlePause {
    private final EventLoop loop;
    private final Runnable ended;
    private boolean on;
    private long untilNs;

    /// `ended` runs when the pause is over, possibly after the connection has closed.
    ThrottlePause(EventLoop loop, Runnable ended) {
        this.loop = loop;
        this.ended = ended;
    }

    boolean isOn() {
        return on;
    }

    /// Pauses for the next `ms`. A longer pause that is in effect is not shortened. Thread-safe.
    void begin(long ms) {
        long wantedNs = System.nanoTime() + MILLISECONDS.toNanos(ms);
        if (loop.inEventLoop()) extend(wantedNs);
        else loop.execute(() -> extend(wantedNs));
    }

    private void extend(long wantedNs) {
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
