package io.chronik.cli.topic;

import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.output.Output;
import io.chronik.protocol.AdminResults;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;

/// A lookup of something that a command can do without. Its request goes to the first bootstrap server, which may hang
/// while the others work, so it must neither fail the command nor hold it up for long.
final class BoundedLookup {
    private static final int MAX_WAIT_MS = 10_000;

    private BoundedLookup() {}

    /// Empty after a `warning` if the lookup fails or takes too long.
    static <T> Optional<T> of(Callable<T> request, ConnectionOptions connection, Output output, String warning) {
        FutureTask<T> lookup = new FutureTask<>(request);
        Thread.ofPlatform().daemon().name("lookup").start(lookup);
        Optional<T> found = AdminResults.find(lookup, Math.min(MAX_WAIT_MS, connection.timeoutMs()));
        if (found.isEmpty()) output.warn(warning);
        return found;
    }
}
