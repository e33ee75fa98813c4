package io.chronik.sql.process;

import io.chronik.api.child.ChildEnded;
import io.chronik.api.child.ChildGroup;
import io.chronik.api.child.ChildLaunch;
import io.chronik.api.child.ChildProtocol;
import io.chronik.api.memory.ChildMemory.Reservation;
import io.chronik.api.memory.ProcessBudget;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import io.chronik.host.isolation.FeatureGuard;
import io.chronik.log.disk.DiskFull;
import io.chronik.log.space.DiskSpace;
import io.chronik.protocol.Failure;
import io.chronik.sql.protocol.QueryLimits;
import java.io.IOException;
import java.net.JarURLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.kafka.common.utils.Utils;

/// Starts the children of one node that run DuckDB. Thread-safe.
public final class EngineProcesses implements AutoCloseable {
    public static final String MEMORY = ProcessBudget.SQL_MEMORY;
    static final String LIBRARY_DIRECTORY = "chronik.sql.library.dir";
    public static final String THREADS = "chronik.sql.threads";

    private static final String LAUNCHER = "io.chronik.sql.child.EngineLauncher";
    private static final String CODECS = "codecs";

    private final String name;
    private final Path directory;
    private final Path libraryHome;
    private final Path childDirectories;
    private final ChildGroup children;
    private final FeatureGuard guard;
    private final NodeSettings settings;
    private final TemporaryRoom room;
    private final int nice;
    private final Set<EngineProcess<?, ?>> running = ConcurrentHashMap.newKeySet();
    private final AtomicLong started = new AtomicLong();

    // Guarded by this object's monitor.
    private Path libraryDirectory;
    private boolean hasCleanedUp;
    private boolean isClosed;

    /// @param name of the feature, and of its directory
    public EngineProcesses(String name, NodeConfig config, FeatureGuard guard, DiskSpace space) {
        room = new TemporaryRoom(space);
        this.name = name;
        this.guard = guard;
        settings = config.settings();
        directory = config.storage().directory().resolve(name).toAbsolutePath();
        children = new ChildGroup(directory, guard);
        libraryHome = settings.text(LIBRARY_DIRECTORY)
                .filter(path -> !path.isEmpty())
                .map(path ->
                        Path.of(path, "chronik-" + name + "-" + config.nodeId()).toAbsolutePath())
                .orElse(directory.resolve("library"));
        libraryDirectory = libraryHome;
        childDirectories = directory.resolve("children");
        nice = settings.number("chronik.sql.nice");
    }

    /// The feature's directory, such as `sql/`.
    public Path directory() {
        return directory;
    }

    public TemporaryRoom room() {
        return room;
    }

    /// Ends the children of earlier runs. Call it before changing a file in [#directory].
    public void claimDirectory() {
        children.claim();
    }

    /// The `main` method of `mainClass` gets [#directory] as its argument. The child has its own `java.io.tmpdir`,
    /// which is deleted when it ends. The first call unpacks DuckDB, which takes about a second.
    ///
    /// @param reservation must be granted. It is closed when the child has ended, or has failed to start.
    /// @throws Failure if the child cannot be started
    public <Q, A> EngineProcess<Q, A> start(String mainClass, ChildProtocol<Q, A> protocol, Reservation reservation) {
        try {
            return launch(mainClass, protocol, reservation);
        } catch (RuntimeException | Error e) {
            reservation.close();
            throw e;
        }
    }

    private synchronized <Q, A> EngineProcess<Q, A> launch(
            String mainClass, ChildProtocol<Q, A> protocol, Reservation reservation) {
        EngineMemory memory = new EngineMemory(reservation.sizeBytes());
        if (isClosed) throw new Failure("the node is shutting down");
        try {
            String driverJar = prepare();
            BooleanSupplier isLibraryUnchanged = NativeLibrary.watch(libraryDirectory);
            String number = Long.toString(started.incrementAndGet());
            Path home = childDirectories.resolve(number);
            // The compression libraries unpack themselves, and need a directory that allows execution too.
            Path codecs =
                    Files.createDirectories(libraryDirectory.resolve(CODECS).resolve(number));
            ChildLaunch launch = new ChildLaunch(
                    name,
                    LAUNCHER,
                    memory.heapBytes(),
                    nice,
                    List.of(
                            // Less inlining lets a new child reach its full speed sooner.
                            "-XX:FreqInlineSize=100",
                            "-XX:InlineSmallCode=1000",
                            // Otherwise the threads of a scan write to the same cache line for each record.
                            "-XX:+UseCondCardMark",
                            "-Djava.library.path=" + libraryDirectory,
                            "-DZstdTempFolder=" + codecs,
                            "-Dorg.xerial.snappy.tempdir=" + codecs),
                    List.of(driverJar, mainClass, directory.toString()),
                    home);
            var process = new EngineProcess<>(
                    children.start(launch, protocol), reservation, limits(memory), home, codecs, isLibraryUnchanged);
            running.add(process);
            process.watch(room, () -> running.remove(process));
            return process;
        } catch (DiskFull e) {
            throw new Failure(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw unavailable(new Failure("cannot unpack DuckDB to " + libraryDirectory + ": " + e, e));
        } catch (ChildEnded e) {
            throw new Failure("cannot run the SQL process: " + e.getMessage(), e);
        }
    }

    /// The threads of a query whose process has that much memory.
    public static int defaultThreads(long residentBytes) {
        return new EngineMemory(residentBytes)
                .defaultThreads(Runtime.getRuntime().availableProcessors());
    }

    private QueryLimits limits(EngineMemory memory) {
        int threads = settings.text(THREADS).map(Integer::parseInt).orElse(defaultThreads(memory.residentBytes()));
        return new QueryLimits(threads, memory.engineBytes(), settings.longNumber("chronik.sql.spill.bytes"), false);
    }

    private String prepare() throws IOException {
        claimDirectory();
        try {
            JarURLConnection packed = NativeLibrary.find(System.getProperty("os.name"), System.getProperty("os.arch"));
            if (!hasCleanedUp) {
                // The children of an earlier run may have been killed together with their node.
                Utils.delete(childDirectories.toFile());
                Utils.delete(libraryDirectory.resolve(CODECS).toFile());
                NativeLibrary.deleteSpare(libraryHome);
                hasCleanedUp = true;
            }
            libraryDirectory = NativeLibrary.unpackAnywhere(
                    packed,
                    libraryDirectory,
                    libraryDirectory.startsWith(directory) ? room.space() : DiskSpace.unlimited());
            return packed.getJarFileURL().toString();
        } catch (Failure e) {
            throw unavailable(e);
        }
    }

    private Failure unavailable(Failure failure) {
        guard.onUnavailable(String.valueOf(failure.getMessage()));
        return failure;
    }

    public int runningCount() {
        return running.size();
    }

    public long startedCount() {
        return started.get();
    }

    public long residentBytes() {
        return running.stream().mapToLong(EngineProcess::residentBytes).sum();
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        List<EngineProcess<?, ?>> all = List.copyOf(running);
        all.forEach(process -> process.kill("the node is shutting down"));
        all.forEach(EngineProcess::close);
        if (hasCleanedUp) Utils.closeQuietly(() -> NativeLibrary.deleteSpare(libraryHome), "DuckDB's library");
    }
}
