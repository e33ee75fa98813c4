package io.chronik.bench.load.app;

/// A warm-up ends when the JIT compilers have been idle for `idleSeconds` in a row, and after `maxSeconds` at most.
public record WarmUpLimits(int idleSeconds, int maxSeconds) {
    private static final int FIRST_IDLE_SECONDS = 3;
    private static final int REPEAT_MAX_SECONDS = 3;

    /// For a broker that has not run an application yet.
    public static WarmUpLimits coldBroker(int maxSeconds) {
        return new WarmUpLimits(FIRST_IDLE_SECONDS, maxSeconds);
    }

    /// For a load that is new to the broker. Most of its code was compiled for the loads before.
    public static WarmUpLimits newLoad(int maxSeconds) {
        return new WarmUpLimits(FIRST_IDLE_SECONDS, Math.max(maxSeconds / 4, repeatedRun(maxSeconds).maxSeconds));
    }

    /// For a load that the broker has run before. New connections and topics still invalidate some compiled code.
    public static WarmUpLimits repeatedRun(int maxSeconds) {
        return new WarmUpLimits(1, Math.min(maxSeconds, REPEAT_MAX_SECONDS));
    }
}
