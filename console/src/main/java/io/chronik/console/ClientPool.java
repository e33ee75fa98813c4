package io.chronik.console;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Keeps the clients of visitors between their requests, and closes those that nobody has used for a while. Any
/// thread.
final class ClientPool {
    /// Each has a thread. For one more, those go that were used longest ago.
    private static final int MAX_VISITORS = 32;

    private static final Duration IDLE = Duration.ofMinutes(2);
    private static final String PROTOCOL = "security.protocol";

    private record Kept(UserClients clients, long usedNs) {}

    private final LinkedHashMap<Map<String, Object>, Kept> kept = new LinkedHashMap<>();

    synchronized UserClients of(Map<String, Object> properties) {
        if (kept.isEmpty()) sweepLater();
        // Those from before the cluster took TLS only would knock in vain.
        while (!kept.isEmpty() && !Objects.equals(kept.firstEntry().getKey().get(PROTOCOL), properties.get(PROTOCOL)))
            closeOldest();
        Kept known = kept.get(properties);
        UserClients clients = known == null ? new UserClients(properties) : known.clients;
        kept.putLast(properties, new Kept(clients, System.nanoTime()));
        if (kept.size() > MAX_VISITORS) closeOldest();
        return clients;
    }

    private void sweepLater() {
        CompletableFuture.delayedExecutor(IDLE.toSeconds(), TimeUnit.SECONDS).execute(this::sweep);
    }

    private synchronized void sweep() {
        while (!kept.isEmpty() && System.nanoTime() - kept.firstEntry().getValue().usedNs > IDLE.toNanos())
            closeOldest();
        if (!kept.isEmpty()) sweepLater();
    }

    private void closeOldest() {
        Thread.startVirtualThread(kept.pollFirstEntry().getValue().clients::close);
    }
}
