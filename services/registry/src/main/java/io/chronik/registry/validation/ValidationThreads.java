package io.chronik.registry.validation;

/// The workers of a node. Very large batches have a single one of their own, so they cannot delay the others, and
/// only one of them is in memory at a time.
record ValidationThreads(ValidationWorkers ordinary, ValidationWorkers large) implements AutoCloseable {
    private static final int MIN_THREADS = 4;
    private static final int MAX_THREADS = 8;

    static ValidationThreads forThisMachine() {
        int threads = Math.clamp(Runtime.getRuntime().availableProcessors(), MIN_THREADS, MAX_THREADS);
        return new ValidationThreads(
                new ValidationWorkers("chronik-validation-", threads),
                new ValidationWorkers("chronik-validation-large-", 1));
    }

    @Override
    public void close() {
        ordinary.close();
        large.close();
    }
}
