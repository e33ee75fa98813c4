package io.chronik.api.child;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNullElseGet;

import io.chronik.api.memory.ResidentMemory;
import io.chronik.host.isolation.Causes;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.RecordCodec;
import java.io.BufferedReader;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The node's end of a child process. Requests go to its standard input, responses come from its standard output, and
/// its standard error goes to the node's log. The child ends when its input closes, so it never outlives the node. No
/// method waits for the child, except [#close]. Thread-safe.
public final class ChildProcess<Q, A> implements AutoCloseable {
    /// One of the reasons of [#ended].
    public static final String OUT_OF_HEAP = "it ran out of Java heap";

    private static final Logger LOG = LoggerFactory.getLogger(ChildProcess.class);
    private static final long EXIT_WAIT_MS = 5_000;
    private static final int MAX_LINE_CHARS = 2_000;
    private static final int EXIT_OUT_OF_MEMORY = 3;
    private static final int EXIT_SIGNAL_BASE = 128;
    private static final int EXIT_KILLED = EXIT_SIGNAL_BASE + 9;

    private final String name;
    private final ChildProtocol<Q, A> protocol;
    private final Process process;
    private final DataOutputStream requests;
    private final ExecutorService writer;
    private final AtomicLong lastId = new AtomicLong();
    private final Map<Long, CompletableFuture<A>> pending = new ConcurrentHashMap<>();
    private final AtomicReference<@Nullable String> killReason = new AtomicReference<>();
    private final CompletableFuture<String> ended = new CompletableFuture<>();

    /// Completes with false if the child ends without having taken its lock.
    private final CompletableFuture<Boolean> locked = new CompletableFuture<>();

    /// Completes at the end of standard error, with its last line that is not part of a stack trace.
    private final CompletableFuture<String> lastWarning = new CompletableFuture<>();

    private final Path lockFile;
    private final FeatureGuard guard;

    /// Used by the reader of the responses.
    private boolean hasStarted;

    private ChildProcess(String name, ChildProtocol<Q, A> protocol, Process process, Path locks, FeatureGuard guard) {
        this.guard = guard;
        lockFile = locks.resolve(Long.toString(process.pid()));
        this.name = name;
        this.protocol = protocol;
        this.process = process;
        requests = new DataOutputStream(process.getOutputStream());
        writer = Executors.newSingleThreadExecutor(threads("requests").factory());
    }

    static <Q, A> ChildProcess<Q, A> start(
            ChildLaunch launch, ChildProtocol<Q, A> protocol, Path locks, FeatureGuard guard) throws IOException {
        Process process = launch.start();
        try {
            var child = new ChildProcess<>(launch.name(), protocol, process, locks, guard);
            Files.write(child.lockFile, new byte[0]);
            child.writer.execute(child::shakeHands);
            child.threads("responses").start(child::readResponses);
            child.threads("log").start(child::readLog);
            return child;
        } catch (IOException | RuntimeException | Error e) {
            process.destroyForcibly();
            throw e;
        }
    }

    /// The child gets no work until it holds its lock. So either this node's successor finds the lock held, or the
    /// child never touches a file.
    private void shakeHands() {
        write(Frame.of(Frame.Kind.LOCK, lockFile.toString()));
        if (locked.join()) write(Frame.of(Frame.Kind.START, ""));
    }

    /// The future fails with [ChildEnded], or with a `Failure` that has the message of the handler's exception. Its
    /// callbacks must not block.
    public CompletableFuture<A> send(Q request) {
        Frame frame = new Frame(
                lastId.incrementAndGet(), Frame.Kind.MESSAGE, RecordCodec.write(protocol.requestType(), request));
        if (frame.body().length > Frame.MAX_BYTES)
            return CompletableFuture.failedFuture(
                    new Failure("the request is larger than " + (Frame.MAX_BYTES >> 20) + " MiB"));
        CompletableFuture<A> response = new CompletableFuture<>();
        pending.put(frame.id(), response);
        try {
            writer.execute(() -> write(frame));
        } catch (RejectedExecutionException _) {
            var _ = ended.thenAccept(this::failPending);
        }
        return response;
    }

    public long pid() {
        return process.pid();
    }

    /// Completes when the process has ended, with the reason as a clause, such as `it was killed by signal 9`.
    public CompletableFuture<String> ended() {
        return ended.copy();
    }

    /// See [ResidentMemory#bytesOf].
    public OptionalLong residentBytes() {
        return ResidentMemory.bytesOf(pid());
    }

    /// Ends the process at once. Pending requests fail with `reason`, a clause.
    public void kill(String reason) {
        killReason.compareAndSet(null, reason);
        // Process.destroyForcibly would close the pipes, and wait for a blocked write to do so.
        process.toHandle().destroyForcibly();
    }

    /// Lets the child shut down, and kills it if that takes more than a few seconds.
    @Override
    public void close() {
        killReason.compareAndSet(null, "it was stopped");
        try {
            writer.execute(() -> write(Frame.of(Frame.Kind.STOP, "")));
        } catch (RejectedExecutionException _) {
            // It has ended.
        }
        awaitExit();
    }

    private Thread.Builder threads(String job) {
        return Thread.ofPlatform().daemon().name("chronik-" + name + "-" + job);
    }

    private void write(Frame frame) {
        try {
            frame.writeTo(requests);
        } catch (IOException _) {
            // The child has ended, which the reader of its responses reports.
        }
    }

    private void closeInput() {
        try {
            requests.close();
        } catch (IOException _) {
            // It has ended.
        }
    }

    private void readResponses() {
        try (var in = new DataInputStream(process.getInputStream())) {
            while (true) onFrame(Frame.readFrom(in));
        } catch (IOException _) {
            // The exit status has the reason.
        } catch (RuntimeException | Error e) {
            if (Causes.isLinkage(e)) guard.disable(e);
            kill("its response could not be read: " + e);
        }
        awaitExit();
        String reason = requireNonNullElseGet(killReason.get(), this::explainExit);
        if (!process.isAlive()) {
            var _ = lockFile.toFile().delete();
        }
        locked.complete(false);
        writer.execute(this::closeInput);
        writer.shutdown();
        ended.complete(reason);
        failPending(reason);
    }

    private void onFrame(Frame frame) {
        switch (frame.kind()) {
            case LOCK -> locked.complete(true);
            case START -> {
                hasStarted = true;
                guard.onAvailable();
            }
            case MESSAGE, FAILURE -> complete(frame);
            case BROKEN -> {
                guard.disable(frame.text());
                kill("it cannot run: " + frame.text());
            }
            case UNAVAILABLE -> kill(cannotStart(frame.text(), guard));
            case STOP -> writer.execute(this::closeInput);
        }
    }

    private String explainExit() {
        int status = process.onExit().join().exitValue();
        if (hasStarted || status == EXIT_KILLED) return describe(status);
        String warning = lastWarning
                .completeOnTimeout("", EXIT_WAIT_MS, TimeUnit.MILLISECONDS)
                .join();
        return cannotStart(warning.isEmpty() ? describe(status) : warning, guard);
    }

    /// Reports the cause to health, and returns the reason for requests.
    static String cannotStart(String cause, FeatureGuard guard) {
        guard.onUnavailable("its process cannot be started: " + cause);
        return "it cannot be started: " + cause;
    }

    private void complete(Frame frame) {
        CompletableFuture<A> response = pending.get(frame.id());
        if (response == null) return;
        if (frame.kind() == Frame.Kind.FAILURE) response.completeExceptionally(new Failure(frame.text()));
        else response.complete(RecordCodec.read(protocol.responseType(), frame.body()));
        pending.remove(frame.id());
    }

    private void failPending(String reason) {
        for (Long id : List.copyOf(pending.keySet())) {
            CompletableFuture<A> response = pending.remove(id);
            if (response != null) response.completeExceptionally(new ChildEnded(reason));
        }
    }

    private void awaitExit() {
        try {
            if (process.waitFor(EXIT_WAIT_MS, TimeUnit.MILLISECONDS)) return;
            kill("it stopped responding");
            process.waitFor(EXIT_WAIT_MS, TimeUnit.MILLISECONDS);
        } catch (InterruptedException _) {
            kill("it was stopped");
            Thread.currentThread().interrupt();
        }
    }

    private static String describe(int status) {
        if (status == EXIT_OUT_OF_MEMORY) return OUT_OF_HEAP;
        if (status > EXIT_SIGNAL_BASE) return "it was killed by signal " + (status - EXIT_SIGNAL_BASE);
        return "it exited with status " + status + "; see the node's log";
    }

    private void readLog() {
        String warning = "";
        try (BufferedReader lines = process.errorReader(UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                // The JVM cannot be told to omit this notice.
                if (line.startsWith("WARNING: Using incubator modules")) continue;
                boolean isInfo = line.startsWith(ChildServer.INFO);
                String text =
                        line.substring(isInfo ? ChildServer.INFO.length() : 0, Math.min(line.length(), MAX_LINE_CHARS));
                if (!isInfo && !text.isBlank() && !text.startsWith("\t")) warning = text;
                (isInfo ? LOG.atInfo() : LOG.atWarn())
                        .addKeyValue("child", name)
                        .addKeyValue("pid", pid())
                        .log(text);
            }
        } catch (IOException _) {
            // The child has ended.
        }
        lastWarning.complete(warning);
    }
}
