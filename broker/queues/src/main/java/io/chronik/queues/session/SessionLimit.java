package io.chronik.queues.session;

import io.chronik.host.logging.RateLimitedLogger;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/// Counts the share sessions of a node against `group.share.max.share.sessions`. Thread-safe.
final class SessionLimit {
    private static final RateLimitedLogger REJECTED =
            new RateLimitedLogger(LoggerFactory.getLogger(SessionLimit.class), Level.WARN);

    private final int maxSessions;
    private final AtomicInteger count = new AtomicInteger();

    SessionLimit(int maxSessions) {
        this.maxSessions = maxSessions;
    }

    boolean tryTake() {
        if (count.getAndUpdate(taken -> taken < maxSessions ? taken + 1 : taken) < maxSessions) return true;
        REJECTED.line().addKeyValue("reason", rejection()).log("share session rejected");
        return false;
    }

    void giveBack() {
        count.decrementAndGet();
    }

    int count() {
        return count.get();
    }

    String rejection() {
        return "This node has " + maxSessions + " share sessions, which is the limit. Run fewer share consumers, or"
                + " raise group.share.max.share.sessions.";
    }
}
