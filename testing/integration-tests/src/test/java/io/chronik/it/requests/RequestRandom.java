package io.chronik.it.requests;

import java.util.List;

/// Seeded randomness that is the same in every JVM. It first decides how unusual a request will be: most are valid,
/// some have one or two invalid fields, and a few are mostly invalid.
final class RequestRandom {
    private static final long GOLDEN = 0x9E3779B97F4A7C15L;

    private final int oddPerMille;
    private long state;

    RequestRandom(long seed) {
        state = seed;
        int kind = below(10);
        oddPerMille = kind < 6 ? 0 : kind < 9 ? 80 : 400;
    }

    /// A seed for the `index`-th of many things that have `seed` in common.
    static long seed(long seed, long index) {
        return mix(seed * 31 + mix(index + GOLDEN));
    }

    private static long mix(long value) {
        long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
        return mixed ^ (mixed >>> 31);
    }

    long next() {
        state += GOLDEN;
        return mix(state);
    }

    /// 0 to `bound` - 1.
    int below(int bound) {
        return (int) ((next() >>> 33) % bound);
    }

    boolean chance(int perMille) {
        return below(1000) < perMille;
    }

    /// Whether this field gets a value that does not fit.
    boolean odd() {
        return oddPerMille > 0 && chance(oddPerMille);
    }

    <T> T one(List<T> of) {
        return of.get(below(of.size()));
    }

    long number(long... of) {
        return of[below(of.length)];
    }

    @SafeVarargs
    final <T> T one(T... of) {
        return of[below(of.length)];
    }
}
