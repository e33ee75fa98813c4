package io.chronik.server.net.listener;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.NANOSECONDS;

import io.netty.channel.EventLoop;

/// A time in which a connection takes no requests, because its client has taken too much. On its event loop, but for
/// [#begin].
final class ThrottlePause {
    private final EventLoop loop;
    private final Runnable ended;
    private boolean on;
    private long untilNs;

    /// `ended` runs when it is over, perhaps after the connection.
    ThrottlePause(EventLoop loop, Runnable ended) {
        this.loop = loop;
        this.ended = ended;
    }

    boolean isOn() {
        return on;
    }

    /// For `ms` from now on; one that lasts longer stays as it is. Any thread.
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
