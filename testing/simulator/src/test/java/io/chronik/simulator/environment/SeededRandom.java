package io.chronik.simulator.environment;

import java.util.List;
import java.util.Random;

/// One stream of random numbers. Each user derives its own stream from the seed and its name, so that a change in
/// one place does not alter the numbers that the others get.
public final class SeededRandom {
    private final Random random;

    public SeededRandom(long seed, String name) {
        random = new Random(seed * 0x9E3779B97F4A7C15L ^ name.hashCode() * 0xC2B2AE3D27D4EB4FL);
    }

    /// Both inclusive.
    public long between(long low, long high) {
        return low + random.nextLong(high - low + 1);
    }

    public int below(int bound) {
        return random.nextInt(bound);
    }

    public boolean percent(double percent) {
        return random.nextDouble() * 100 < percent;
    }

    public <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    public Random random() {
        return random;
    }
}
