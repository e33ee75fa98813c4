package io.chronik.bench.broker;

import io.chronik.bench.load.Target;

/// A single broker, or the brokers of one cluster.
public interface Brokers extends AutoCloseable {
    Target target();

    /// SIGSTOP to all.
    void pause();

    /// SIGCONT to all.
    void resume();

    /// Bytes of all their files.
    long sizeBytes();

    /// What they have written is no longer in the page cache, as far as it is on disk.
    void forgetPages();

    @Override
    void close();
}
