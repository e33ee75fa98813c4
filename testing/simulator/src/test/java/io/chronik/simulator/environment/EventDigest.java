package io.chronik.simulator.environment;

/// A hash of all events in order. Two runs of a seed are identical if their digests are equal.
public final class EventDigest {
    private long hash = 0xCBF29CE484222325L;

    public void add(String kind, long... values) {
        mix(kind.hashCode());
        for (long value : values) mix(value);
    }

    private void mix(long value) {
        hash = (hash ^ value) * 0x100000001B3L;
        hash ^= hash >>> 29;
    }

    public String hex() {
        return "%016x".formatted(hash);
    }
}
