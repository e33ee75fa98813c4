package io.chronik.it.fault.space;

import java.io.IOException;

/// The user of one feature. Its rounds make the feature's writes occur again and again.
interface Workload extends AutoCloseable {
    /// Uses the feature once, and waits until it has caught up and gives the right answers.
    void round() throws IOException;

    default String name() {
        return getClass().getSimpleName();
    }

    @Override
    default void close() {}
}
