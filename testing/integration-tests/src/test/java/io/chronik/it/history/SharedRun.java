package io.chronik.it.history;

import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Work on the whole cluster that many rows ask for at once. Each gets the result of a run that began after it asked.
final class SharedRun<T> {
    private final Supplier<T> work;
    private final AtomicLong begun = new AtomicLong();
    private long finished;
    private @Nullable T result;

    SharedRun(Supplier<T> work) {
        this.work = work;
    }

    T get() {
        long tooEarly = begun.get();
        synchronized (this) {
            if (result == null || finished <= tooEarly) {
                long run = begun.incrementAndGet();
                result = work.get();
                finished = run;
            }
            return result;
        }
    }
}
