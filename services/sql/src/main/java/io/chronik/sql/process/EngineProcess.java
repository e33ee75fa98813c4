package io.chronik.sql.process;

import io.chronik.api.child.ChildProcess;
import io.chronik.api.memory.ChildMemory.Reservation;
import io.chronik.sql.protocol.QueryLimits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A child that runs DuckDB. It is killed if its resident memory exceeds the limit, because DuckDB's own limit does
/// not cover functions such as `repeat`. It is also killed if it has temporary files when the disk runs out of room
/// for them, because the logs may have grown since its work was sized. Thread-safe.
public final class EngineProcess<Q, A> implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(EngineProcess.class);

    /// A process can fill about 50 MB of fresh memory per thread in this time.
    private static final long WATCH_INTERVAL_MS = 25;

    private final ChildProcess<Q, A> child;
    private final Reservation memory;
    private final long limitBytes;
    private final QueryLimits limits;
    private final Path home;
    private final Path codecs;
    private final BooleanSupplier isLibraryUnchanged;
    private final CompletableFuture<String> ended;
    private final CompletableFuture<Boolean> cleanedUp = new CompletableFuture<>();
    private volatile boolean isKilled;
    private volatile boolean exceededMemory;

    EngineProcess(
            ChildProcess<Q, A> child,
            Reservation memory,
            QueryLimits limits,
            Path home,
            Path codecs,
            BooleanSupplier isLibraryUnchanged) {
        this.child = child;
        this.memory = memory;
        this.limitBytes = memory.sizeBytes();
        this.limits = limits;
        this.home = home;
        this.codecs = codecs;
        this.isLibraryUnchanged = isLibraryUnchanged;
        ended = child.ended();
    }

    void watch(TemporaryRoom room, Runnable onEnded) {
        memory.onStarted(child.pid(), reason -> {
            exceededMemory = true;
            kill(reason);
        });
        Thread.ofPlatform().daemon().name("chronik-sql-memory").start(() -> {
            while (!ended.isDone()) {
                if (residentBytes() > limitBytes) {
                    exceededMemory = true;
                    kill("it used more than " + (limitBytes >> 20) + " MiB of memory (" + EngineProcesses.MEMORY + ")");
                }
                if (!isKilled && room.isExhausted() && temporaryBytes() > room.toleratedBytes())
                    kill("the node's disk has no more room for its temporary files; free disk space");
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(WATCH_INTERVAL_MS));
            }
            memory.close();
            deleteFiles();
            onEnded.run();
            cleanedUp.complete(true);
        });
    }

    private long temporaryBytes() {
        return OwnFiles.sizeBytes(OwnFiles.below(home).filter(OwnFiles::isUnshared));
    }

    private void deleteFiles() {
        try {
            try (Stream<Path> files = Files.list(home)) {
                // The JVM's report of a native crash is the only trace of its cause. The latest one is kept.
                for (Path file : files.toList())
                    if (file.getFileName().toString().startsWith("hs_err_pid"))
                        Files.move(file, home.resolveSibling("crash.log"), StandardCopyOption.REPLACE_EXISTING);
            }
            Utils.delete(home.toFile());
            Utils.delete(codecs.toFile());
        } catch (IOException | UncheckedIOException e) {
            LOG.atWarn().addKeyValue("directory", home).addKeyValue("reason", e).log("cannot delete temporary files");
        }
    }

    /// See [ChildProcess#send].
    public CompletableFuture<A> send(Q request) {
        return child.send(request);
    }

    /// What a query may use in this process.
    public QueryLimits limits() {
        return limits;
    }

    /// Until [#resume], the process is killed if another child needs its memory.
    public void onIdle() {
        memory.onIdle(() -> kill("another process needed its memory"));
    }

    /// False if the process has ended.
    public boolean resume() {
        if (!isLibraryUnchanged.getAsBoolean()) kill("the file with DuckDB's library has changed");
        return memory.resume() && isAlive();
    }

    public boolean isAlive() {
        return !isKilled && !ended.isDone();
    }

    /// Whether it has ended for lack of memory.
    public boolean ranOutOfMemory() {
        return exceededMemory || ended.getNow("").equals(ChildProcess.OUT_OF_HEAP);
    }

    /// Whether it keeps so much memory that the next query might exceed the limit.
    public boolean isBloated() {
        return residentBytes() > limitBytes / 2;
    }

    long residentBytes() {
        return child.residentBytes().orElse(0);
    }

    /// @param reason a clause
    public void kill(String reason) {
        isKilled = true;
        child.kill(reason);
    }

    /// Waits until the process has ended and its temporary files are deleted.
    @Override
    public void close() {
        child.close();
        if (ended.isDone() || isKilled)
            cleanedUp.copy().completeOnTimeout(false, 5, TimeUnit.SECONDS).join();
    }
}
