package io.chronik.server.wiring;

import io.chronik.replication.RetentionClock;
import io.chronik.replication.WallClock;
import java.util.concurrent.TimeUnit;

/// The clock of this machine. Any thread.
final class SystemClock implements WallClock {
    private final RetentionClock believed = new RetentionClock(System.currentTimeMillis(), steadyMs());

    @Override
    public long nowMs() {
        return System.currentTimeMillis();
    }

    @Override
    public synchronized long retentionNowMs() {
        return believed.at(System.currentTimeMillis(), steadyMs());
    }

    private static long steadyMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }
}
