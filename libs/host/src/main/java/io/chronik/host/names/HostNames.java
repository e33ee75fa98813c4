package io.chronik.host.names;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// Looks up host names. A lookup cannot be cancelled, and takes ten seconds or more if the DNS server is silent. So
/// each name has at most one at a time, on a thread of its own, and its last known addresses apply while there is no
/// answer. Thread-safe.
public final class HostNames {
    /// Platform threads, because the C library's call would pin the carrier of a virtual one. An idle one ends.
    private static final Executor THREADS = new ThreadPoolExecutor(
            0,
            Integer.MAX_VALUE,
            1,
            TimeUnit.SECONDS,
            new SynchronousQueue<>(),
            Thread.ofPlatform().daemon().name("chronik-lookup").factory());

    public static final HostNames SYSTEM = new HostNames(host -> List.of(InetAddress.getAllByName(host)));

    /// How glibc, musl and macOS say that the DNS server has answered. Java has one exception for all failures.
    private static final Pattern NO_SUCH_NAME =
            Pattern.compile("not known|does not resolve|No address associated|has no usable address");

    /// Blocks, and returns at least one address.
    @FunctionalInterface
    public interface Resolver {
        List<InetAddress> resolve(String host) throws UnknownHostException;
    }

    private final Resolver resolver;
    private final Map<String, Lookup> running = new ConcurrentHashMap<>();
    private final Map<String, List<InetAddress>> lastKnown = new ConcurrentHashMap<>();

    public HostNames(Resolver resolver) {
        this.resolver = resolver;
    }

    /// Starts a lookup, or joins the one that is running. Never blocks.
    public Lookup lookUp(String host) {
        CompletableFuture<List<InetAddress>> answer = new CompletableFuture<>();
        Lookup started = new Lookup(host, answer, lastKnown.getOrDefault(host, List.of()));
        Lookup joined = running.putIfAbsent(host, started);
        if (joined != null) return joined;
        THREADS.execute(() -> resolve(host, answer));
        return started;
    }

    private void resolve(String host, CompletableFuture<List<InetAddress>> answer) {
        Throwable failure = null;
        try {
            lastKnown.put(host, List.copyOf(resolver.resolve(host)));
        } catch (UnknownHostException | RuntimeException | Error e) {
            failure = e;
            if (NO_SUCH_NAME.matcher(String.valueOf(e.getMessage())).find()) lastKnown.remove(host);
        }
        List<InetAddress> addresses = lastKnown.get(host);
        running.remove(host);
        if (addresses != null) answer.complete(addresses);
        else answer.completeExceptionally(failure);
    }
}
