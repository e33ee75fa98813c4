package io.chronik.bench.load.app;

/// A warm-up ends when the JIT compilers have been idle for `idleSeconds` in a row, and after `maxSeconds` at most.
public record WarmUpLimits(int idleSeconds, double maxSeconds) {
    /// For a load that is new to the broker.
    public static WarmUpLimits newLoad(double maxSeconds) {
        return new WarmUpLimits(3, maxSeconds);
    }

    /// For a load that the broker has run before. New connections and topics still invalidate some compiled code.
    public static WarmUpLimits repeatedRun(double maxSeconds) {
        return new WarmUpLimits(1, Math.min(maxSeconds, 2));
    }
}
