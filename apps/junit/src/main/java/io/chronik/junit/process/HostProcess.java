package io.chronik.junit.process;

import io.chronik.junit.bridge.Directories;
import io.chronik.junit.bridge.Hosted;
import io.chronik.junit.bridge.HostedCall;
import io.chronik.junit.bridge.Reply;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// The one child process that runs all clusters of this JVM. Thread-safe.
///
/// It ends when its standard input closes. A shutdown hook would miss `kill -9`, and would take the nodes away from
/// applications that are closing in hooks of their own.
public final class HostProcess {
    private static final int TAIL_LINES = 30;
    private static final long TIMEOUT_MINUTES = 5;
    private static @Nullable HostProcess shared;

    private final Process process;
    private final ObjectOutputStream calls;
    private final AtomicLong ids = new AtomicLong();
    private final Map<Long, CompletableFuture<Reply>> pending = new ConcurrentHashMap<>();
    private final Deque<String> tail = new ArrayDeque<>();
    private volatile @Nullable String exit;

    private HostProcess(Process process) throws IOException {
        this.process = process;
        calls = new ObjectOutputStream(process.getOutputStream());
    }

    /// Starts the process unless it is running, and does not wait for it.
    public static synchronized HostProcess shared() {
        if (shared != null && shared.isAlive()) return shared;
        try {
            Path directory = Files.createTempDirectory("chronik-test").toAbsolutePath();
            try {
                HostProcess host = new HostProcess(HostLaunch.start(directory));
                inBackground(host::readReplies);
                inBackground(() -> host.watch(directory));
                shared = host;
                return host;
            } catch (IOException | RuntimeException e) {
                Directories.delete(directory);
                throw e;
            }
        } catch (IOException e) {
            throw new IllegalStateException("cannot start the child process of chronik-junit: " + e, e);
        }
    }

    public static void inBackground(Runnable work) {
        Thread thread = new Thread(work, "chronik-junit");
        thread.setDaemon(true);
        thread.start();
    }

    public boolean isAlive() {
        return process.isAlive();
    }

    public Hosted newCluster() {
        long cluster = ids.incrementAndGet();
        return (Hosted) Proxy.newProxyInstance(
                Hosted.class.getClassLoader(), new Class<?>[] {Hosted.class}, (proxy, method, arguments) -> {
                    if (method.getDeclaringClass() == Object.class) return method.invoke(this, arguments);
                    List<Object> values = arguments == null ? List.of() : List.of(arguments);
                    return call(new HostedCall(ids.incrementAndGet(), cluster, method.getName(), values));
                });
    }

    /// Ignores interrupts, so that a test that has timed out is still cleaned up.
    private @Nullable Object call(HostedCall call) {
        CompletableFuture<Reply> future = new CompletableFuture<>();
        pending.put(call.id(), future);
        if (exit == null) send(call);
        else future.complete(new Reply(call.id(), null, exit));
        Reply timeout = new Reply(call.id(), null, "Chronik did not respond within " + TIMEOUT_MINUTES + " minutes");
        Reply reply = future.completeOnTimeout(timeout, TIMEOUT_MINUTES, TimeUnit.MINUTES)
                .join();
        pending.remove(call.id());
        if (reply.error() == null) return reply.result();
        synchronized (tail) {
            String log = tail.isEmpty() ? "" : "\nThe end of Chronik's log:\n" + String.join("\n", tail);
            throw new IllegalStateException(reply.error() + log);
        }
    }

    private synchronized void send(HostedCall call) {
        try {
            calls.reset();
            calls.writeObject(call);
            calls.flush();
        } catch (IOException broken) {
            process.toHandle().destroy();
        }
    }

    private void readReplies() {
        try (var replies = new ObjectInputStream(process.getInputStream())) {
            while (replies.readObject() instanceof Reply reply) {
                CompletableFuture<Reply> future = pending.get(reply.id());
                if (future != null) future.complete(reply);
            }
        } catch (IOException | ClassNotFoundException broken) {
            process.toHandle().destroy();
        }
    }

    /// Reads the log until the process ends, and then fails all calls.
    private void watch(Path directory) {
        try (BufferedReader log = process.errorReader()) {
            log.lines().forEach(this::onLogged);
        } catch (IOException | UncheckedIOException broken) {
            process.toHandle().destroy();
        }
        exit = "the child process of chronik-junit has ended with exit code "
                + process.onExit().join().exitValue();
        Directories.delete(directory);
        pending.forEach((id, future) -> future.complete(new Reply(id, null, exit)));
    }

    private void onLogged(String line) {
        if (System.getProperty(HostLaunch.LOG_LEVEL) != null) System.err.println(line);
        synchronized (tail) {
            if (tail.size() == TAIL_LINES) tail.removeFirst();
            tail.addLast(line);
        }
    }
}
