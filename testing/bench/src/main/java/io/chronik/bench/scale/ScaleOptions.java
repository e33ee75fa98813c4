package io.chronik.bench.scale;

/// What the command line sets for the `scale-*` cases.
///
/// @param factor multiplies each case's size
/// @param seconds the length of a run that has no fixed amount of work
/// @param timeoutSeconds how long one phase may take, beyond the length of a run
public record ScaleOptions(double factor, double seconds, int kafkaRuns, int timeoutSeconds) {
    public static final ScaleOptions DEFAULT = new ScaleOptions(1, 20, Integer.MAX_VALUE, 240);

    public boolean isValid() {
        return factor > 0 && seconds > 0 && kafkaRuns > 0 && timeoutSeconds > 0;
    }

    public int scaled(int size) {
        return Math.max(1, (int) Math.round(size * factor));
    }
}
