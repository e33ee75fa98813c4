package io.chronik.cli.topic;

import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.MirrorOf;
import io.chronik.cli.client.ConnectionOptions;
import io.chronik.cli.output.Output;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/// Finds out which topics are mirrors of a cluster link. The request goes to the first bootstrap server, which may
/// hang while the others work, so it must neither fail a command nor hold it up for long.
final class MirrorLookup {
    private static final int MAX_WAIT_MS = 10_000;

    private MirrorLookup() {}

    static Map<String, MirrorOf> mirrors(ConnectionOptions connection, Output output) {
        FutureTask<Map<String, MirrorOf>> lookup = new FutureTask<>(() -> {
            try (LinkClient links = new LinkClient(connection.clientProperties())) {
                return MirrorOf.topics(links::list);
            }
        });
        Thread.ofPlatform().daemon().name("mirror-lookup").start(lookup);
        try {
            return lookup.get(Math.min(MAX_WAIT_MS, connection.timeoutMs()), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            output.warn("cannot tell which topics are mirrors; see `chronik link list`");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Map.of();
    }
}
