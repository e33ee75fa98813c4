package io.chronik.simulator.oracle;

/// A seed has shown that something is not as promised.
public final class SimulationFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public SimulationFailure(String what) {
        super(what);
    }
}
