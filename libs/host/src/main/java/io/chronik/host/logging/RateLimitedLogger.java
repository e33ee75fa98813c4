package io.chronik.host.logging;

import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.event.Level;
import org.slf4j.spi.LoggingEventBuilder;
import org.slf4j.spi.NOPLoggingEventBuilder;

/// Logs at most one line per second, so that a peer cannot flood the log. The next line reports how many were
/// dropped.
public final class RateLimitedLogger {
    private static final long PERIOD_NS = 1_000_000_000L;

    private final Logger log;
    private final Level level;
    private final AtomicLong openNs = new AtomicLong(Long.MIN_VALUE);
    private final AtomicLong leftOut = new AtomicLong();

    public RateLimitedLogger(Logger log, Level level) {
        this.log = log;
        this.level = level;
    }

    public LoggingEventBuilder line() {
        long now = System.nanoTime();
        long open = openNs.get();
        if ((open != Long.MIN_VALUE && now - open < 0) || !openNs.compareAndSet(open, now + PERIOD_NS)) {
            leftOut.incrementAndGet();
            return NOPLoggingEventBuilder.singleton();
        }
        long missing = leftOut.getAndSet(0);
        LoggingEventBuilder line = log.atLevel(level);
        return missing == 0 ? line : line.addKeyValue("leftOut", missing);
    }
}
