package io.chronik.bench.scale;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Clients that run beside the phases, each on a virtual thread, until the testbed closes.
final class ClientThreads {
    private final List<Thread> threads = Collections.synchronizedList(new ArrayList<>());
    private final AtomicReference<@Nullable Throwable> failure = new AtomicReference<>();

    ClientThreads(Testbed testbed) {
        testbed.onClose(() -> threads.forEach(Thread::interrupt));
    }

    void start(Runnable client) {
        threads.add(Thread.ofVirtual()
                .uncaughtExceptionHandler((_, e) -> failure.compareAndSet(null, e))
                .start(client));
    }

    void requireNoFailure() {
        Throwable first = failure.get();
        if (first != null) throw new IllegalStateException(first);
    }
}
