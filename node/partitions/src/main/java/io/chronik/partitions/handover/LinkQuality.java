package io.chronik.partitions.handover;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;

/// What the pings to one node have shown. Pure.
///
/// A late response can mean a lost packet or a busy peer. So after one, pings go out on several connections at
/// once: a busy peer delays them all alike, but a ping that waits for a retransmission is overtaken by the others.
final class LinkQuality {
    private static final int WIDE = 6;
    /// By how many the rounds with a loss must outnumber those without.
    private static final int LOSSY_ROUNDS = 5;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private static final class Ping {
        final long sentMs;
        OptionalLong overtakenMs = OptionalLong.empty();

        Ping(long sentMs) {
            this.sentMs = sentMs;
        }
    }

    private final long sessionMs;
    /// By default a little less than TCP's shortest retransmission timeout.
    private final long lateMs;
    private final Map<Integer, Ping> inFlight = new HashMap<>();
    private OptionalLong unansweredSinceMs = OptionalLong.empty();
    private long lastLateMs = NEVER;
    private boolean sawLoss;
    private int losses;
    private boolean lossy;

    LinkQuality(long sessionMs) {
        this.sessionMs = sessionMs;
        this.lateMs = sessionMs / 12;
    }

    /// Ends a round, and returns how many connections the next one uses.
    int nextRound(long nowMs) {
        inFlight.values().forEach(ping -> judge(ping, nowMs));
        losses = Math.clamp(losses + (sawLoss ? 1L : -1L), 0, LOSSY_ROUNDS);
        lossy = losses == LOSSY_ROUNDS || (lossy && losses > 0);
        sawLoss = false;
        return losses > 0 || nowMs - lastLateMs < sessionMs ? WIDE : 1;
    }

    /// False if the connection still waits for a response.
    boolean begin(int connection, long nowMs) {
        if (inFlight.putIfAbsent(connection, new Ping(nowMs)) != null) return false;
        if (unansweredSinceMs.isEmpty()) unansweredSinceMs = OptionalLong.of(nowMs);
        return true;
    }

    void end(int connection, boolean answered, long nowMs) {
        judge(Objects.requireNonNull(inFlight.remove(connection)), nowMs);
        if (!answered) return;
        unansweredSinceMs = OptionalLong.empty();
        for (Ping other : inFlight.values()) {
            if (other.overtakenMs.isEmpty()) other.overtakenMs = OptionalLong.of(nowMs);
        }
    }

    private void judge(Ping ping, long nowMs) {
        if (nowMs - ping.sentMs > lateMs) lastLateMs = nowMs;
        if (nowMs - ping.overtakenMs.orElse(nowMs) > lateMs) sawLoss = true;
    }

    boolean isInDoubt(long nowMs) {
        return losses > 0 || nowMs - unansweredSinceMs.orElse(nowMs) > lateMs;
    }

    boolean isBroken(long nowMs) {
        return lossy || nowMs - unansweredSinceMs.orElse(nowMs) >= sessionMs;
    }
}
