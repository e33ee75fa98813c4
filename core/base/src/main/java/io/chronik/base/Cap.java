package io.chronik.base;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// An internal cap that never changes a result: the size of a page, a batch, a cache, a pool or a queue. Tests shrink
/// caps by a seed, so that small loads run the code beyond them. A limit that rejects a request is not a `Cap`.
///
/// Read a cap where it is used, and keep no value in a static field: simulations with different seeds share a JVM.
public final class Cap {
    /// A system property for tests. Its value is the seed for all caps of the process.
    public static final String SEED_PROPERTY = "chronik.test.caps.seed";

    private static final @Nullable Long PROCESS_SEED = Long.getLong(SEED_PROPERTY);
    private static final ScopedValue<Long> THREAD_SEED = ScopedValue.newInstance();

    /// Saves production the lookup. Not volatile, because each thread that needs it has set it itself.
    private static boolean hasThreadSeeds;

    private static volatile @Nullable Consumer<String> listener;

    private final String name;
    private final int normal;
    private final int smallest;
    private final int ofProcess;

    private Cap(String name, int normal, int smallest) {
        this.name = name;
        this.normal = normal;
        this.smallest = smallest;
        this.ofProcess = PROCESS_SEED == null ? normal : shrunkBy(PROCESS_SEED);
    }

    /// @param name a literal such as `groups.page`, by which the nightly report finds the cap in the source
    /// @param normal the value in production, which may depend on the heap or the machine
    /// @param smallest the smallest value with which work still progresses. A smaller `normal` is not shrunk.
    public static Cap of(String name, int normal, int smallest) {
        Invariant.check(normal >= 0 && smallest >= 0, "a cap is negative: %d, %d", normal, smallest);
        return new Cap(name, normal, Math.min(smallest, normal));
    }

    public int value() {
        return hasThreadSeeds && THREAD_SEED.isBound() ? shrunkBy(THREAD_SEED.get()) : ofProcess;
    }

    /// Whether `used` is at or beyond the cap, which is then noted as reached.
    public boolean isReachedBy(long used) {
        if (used < value()) return false;
        noteReached();
        return true;
    }

    /// The smaller of `wanted` and the cap, which is noted as reached if `wanted` is more.
    public int limit(long wanted) {
        int value = value();
        if (wanted <= value) return Math.toIntExact(wanted);
        noteReached();
        return value;
    }

    /// `items` in consecutive views, none of which is empty or larger than the cap.
    public <T> List<List<T>> split(List<T> items) {
        int size = Math.max(1, limit(items.size()));
        List<List<T>> parts = new ArrayList<>();
        for (int from = 0; from < items.size(); from += size)
            parts.add(items.subList(from, Math.min(items.size(), from + size)));
        return parts;
    }

    /// Runs `work` with the caps of `seed`, on this thread only.
    public static <T> T withSeed(long seed, Supplier<T> work) {
        hasThreadSeeds = true;
        return ScopedValue.where(THREAD_SEED, seed).call(work::get);
    }

    /// Sets the process's one listener. It gets a cap's name each time that it is reached, on any thread.
    /// Returns the former listener.
    public static @Nullable Consumer<String> onReached(@Nullable Consumer<String> reached) {
        Consumer<String> former = listener;
        listener = reached;
        return former;
    }

    /// Call it for work that gets only the [#value], and turns out to need more.
    public void noteReached() {
        Consumer<String> reached = listener;
        if (reached != null) reached.accept(name);
    }

    /// Half of the seeds give the smallest value, and a quarter up to four times that. The others leave the cap as it
    /// is, because one small cap can keep the load from reaching another.
    private int shrunkBy(long seed) {
        long bits = mix(mix(seed) + name.hashCode());
        return switch ((int) (bits & 3)) {
            case 0 -> normal;
            case 1 -> (int) Math.min(normal, smallest + 1L + (bits >>> 2) % (3L * Math.max(1, smallest)));
            default -> smallest;
        };
    }

    /// The finalizer of SplitMix64.
    private static long mix(long value) {
        long bits = (value ^ (value >>> 30)) * 0xbf58476d1ce4e5b9L;
        bits = (bits ^ (bits >>> 27)) * 0x94d049bb133111ebL;
        return bits ^ (bits >>> 31);
    }
}
