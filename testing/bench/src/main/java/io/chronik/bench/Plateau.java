package io.chronik.bench;

/// Detects that a repeatedly measured rate has stopped rising: two measurements in a row are less than 5 % above
/// the best one before them.
final class Plateau {
    private static final double RISE = 1.05;
    private static final int ENOUGH = 2;

    private double best;
    private int withoutRise;

    /// Takes the next one; returns whether the plateau is reached.
    boolean isReachedWith(double rate) {
        withoutRise = rate > RISE * best ? 0 : withoutRise + 1;
        best = Math.max(best, rate);
        return withoutRise >= ENOUGH;
    }
}
