package io.chronik.simulator.oracle;

/// A seed has violated an invariant.
public final class SimulationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SimulationFailure(String what) {
        super(what);
    }
}
