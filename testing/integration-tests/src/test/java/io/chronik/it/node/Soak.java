package io.chronik.it.node;

/// How long a test runs. `./check --nightly` passes its scale factor as `-Dit.nightly`.
public final class Soak {
    private static final double SCALE = Double.parseDouble(System.getProperty("it.nightly", "0"));

    public static final boolean NIGHTLY = SCALE > 0;

    private Soak() {}

    /// `nightly` times the scale factor, and never less than `usual`.
    public static int length(int usual, int nightly) {
        return Math.clamp(Math.round(nightly * SCALE), usual, Integer.MAX_VALUE);
    }
}
