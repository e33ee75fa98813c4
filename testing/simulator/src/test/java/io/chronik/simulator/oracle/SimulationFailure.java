package io.chronik.simulator.oracle;

/// A seed has violated an invariant.
public final class SimulationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /// The first of the seed on this thread. It counts even if the product catches it.
    public static final ThreadLocal<SimulationFailure> FIRST = new ThreadLocal<>();

    public SimulationFailure(String what) {
        super(what);
        if (FIRST.get() == null) FIRST.set(this);
    }
}
