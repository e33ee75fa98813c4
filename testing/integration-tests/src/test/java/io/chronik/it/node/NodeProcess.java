package io.chronik.it.node;

import io.chronik.harness.Deadline;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;

/// One node in its own process, with free ports and its own directory. It can be stopped or killed, and restarted
/// with the same data and ports. [#logFile] has its output from all starts.
///
/// Not thread-safe, except for the observing methods.
public final class NodeProcess implements Node, AutoCloseable {
    /// The flags of a JVM that lives for seconds.
    public static final String QUICK_START =
            "-XX:TieredStopAtLevel=1 -XX:+UnlockDiagnosticVMOptions -XX:-BytecodeVerificationRemote";

    private final Path directory;
    private final int port;
    private String host = Node.HOST;
    private List<String> arguments = List.of();
    private List<String> prefix = List.of();
    private final Map<String, String> settings = new LinkedHashMap<>();
    private final Map<String, String> environment = new LinkedHashMap<>();
    private final List<String> jvmArguments = new ArrayList<>();
    private @Nullable Path launcher;
    private volatile @Nullable Process process;
    private volatile long logStartBytes;

    private NodeProcess(Path directory, int port) {
        this.directory = directory;
        this.port = port;
    }

    /// A node that will live in `directory`; nothing is started yet.
    public static NodeProcess in(Path directory) {
        return new NodeProcess(directory, Ports.free(3));
    }

    /// The same at `port` and the two after it: a node of a cluster must be where the others know it to be.
    public static NodeProcess in(Path directory, int port) {
        return new NodeProcess(directory, port);
    }

    /// A `--set key=value` of every start from now on.
    public NodeProcess set(String key, String value) {
        settings.put(key, value);
        return this;
    }

    public NodeProcess environment(String name, String value) {
        environment.put(name, value);
        return this;
    }

    public NodeProcess jvm(String argument) {
        jvmArguments.add(argument);
        return this;
    }

    /// The address that it listens on, instead of loopback's.
    public NodeProcess host(String address) {
        host = address;
        return this;
    }

    /// More flags of `chronik start` for every start from now on, instead of those before.
    public NodeProcess arguments(String... flags) {
        arguments = List.of(flags);
        return this;
    }

    /// What the command is an argument of, such as `ip netns exec NAME`; it must become the node by exec.
    public NodeProcess inside(List<String> command) {
        prefix = List.copyOf(command);
        return this;
    }

    /// This `bin/chronik` starts it, whatever runs the other nodes; without arguments for the JVM.
    public NodeProcess launcher(Path script) {
        launcher = script;
        return this;
    }

    /// Undoes [#launcher].
    public NodeProcess thisBuild() {
        launcher = null;
        return this;
    }

    /// Undoes every [#set].
    public NodeProcess defaultSettings() {
        settings.clear();
        return this;
    }

    /// The `chronik` command up to its first argument, for what is not a node that runs.
    public static List<String> chronik() {
        return Launch.clientCommand();
    }

    /// Starts it and returns when it has said that it serves.
    public NodeProcess start() {
        CompletableFuture<Boolean> ready = launch();
        try {
            if (!ready.get(Deadline.ms(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("the node ended before it was ready:\n" + tail());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        } catch (ExecutionException | TimeoutException e) {
            kill();
            throw new IllegalStateException("the node was not ready in " + Deadline.get() + ":\n" + tail(), e);
        }
        return this;
    }

    /// Starts it without waiting. The future says true when it serves, false when it ended before.
    public CompletableFuture<Boolean> launch() {
        Path script = launcher;
        Launch.Place place = new Launch.Place(host, port, arguments);
        Launch launch = script == null
                ? Launch.of(place, directory, settings, jvmArguments)
                : Launch.chronik(List.of(script.toString()), place, directory, settings);
        List<String> command = new ArrayList<>(prefix);
        command.addAll(launch.command());
        try {
            Files.createDirectories(directory);
            ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
            builder.directory(directory.toFile());
            builder.environment().putAll(environment);
            // Not through a pipe: a line that the node has written before a response is then in the file.
            builder.redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()));
            logStartBytes = logFile().toFile().length();
            Process started = builder.start();
            process = started;
            return CompletableFuture.supplyAsync(
                    () -> awaitReady(started, launch.readyText()),
                    Thread.ofPlatform().name("node-start-" + started.pid()).daemon()::start);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean awaitReady(Process started, String readyText) {
        while (started.isAlive()) {
            if (hasLogged(readyText)) return true;
            LockSupport.parkNanos(15_000_000);
        }
        return hasLogged(readyText);
    }

    /// Whether the node has printed `text` since its last start.
    public boolean hasLogged(String text) {
        try (InputStream log = Files.newInputStream(logFile())) {
            log.skipNBytes(logStartBytes);
            return new String(log.readAllBytes(), StandardCharsets.UTF_8).contains(text);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// kill -9, and waits until it is gone.
    public void kill() {
        end(Process::destroyForcibly);
    }

    /// SIGSTOP: it stands still and keeps its connections.
    public void suspend() {
        Signals.send(Signals.Signal.STOP, pid());
    }

    /// SIGCONT.
    public void resume() {
        Signals.send(Signals.Signal.CONT, pid());
    }

    /// SIGTERM; returns the exit code.
    public int terminate() {
        return end(Process::destroy);
    }

    /// Waits until it has ended by itself; returns the exit code.
    public int awaitExit(Duration limit) {
        Process running = running();
        try {
            if (!running.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new IllegalStateException("the node still runs after " + limit + ":\n" + tail());
            }
            return running.exitValue();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private int end(java.util.function.Consumer<Process> how) {
        how.accept(running());
        return awaitExit(Deadline.get());
    }

    public boolean isAlive() {
        Process now = process;
        return now != null && now.isAlive();
    }

    @Override
    public int port() {
        return port;
    }

    @Override
    public String bootstrap() {
        return new Launch.Place(host, port, List.of()).address(0);
    }

    public String host() {
        return host;
    }

    /// host:port that other nodes connect to.
    public String internalAddress() {
        return new Launch.Place(host, port, List.of()).address(1);
    }

    /// host:port of metrics and health.
    public String httpAddress() {
        return new Launch.Place(host, port, List.of()).address(2);
    }

    public int httpPort() {
        return port + 2;
    }

    @Override
    public boolean isChronik() {
        return System.getProperty("it.kafka") == null;
    }

    public long pid() {
        return running().pid();
    }

    public Path directory() {
        return directory;
    }

    public Path dataDir() {
        return directory.resolve("data");
    }

    public Path logFile() {
        return directory.resolve("node.log");
    }

    public List<String> logLines() {
        try {
            return Files.exists(logFile()) ? Files.readAllLines(logFile()) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The last lines of what it printed, for a failure message.
    public String tail() {
        List<String> lines = logLines();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size()));
    }

    /// User and system time that this life of the process has used.
    public double cpuSeconds() {
        return ProcFs.cpuSeconds(pid());
    }

    public long residentBytes() {
        return ProcFs.residentBytes(pid());
    }

    private Process running() {
        Process now = process;
        if (now == null) {
            throw new IllegalStateException("the node has not been started");
        }
        return now;
    }

    /// Kills it and its children if it still runs, so that its directory can be deleted.
    @Override
    public void close() {
        if (!isAlive()) return;
        List<ProcessHandle> children = running().children().toList();
        kill();
        children.forEach(ProcessHandle::destroyForcibly);
        // A zombie counts as alive, but has no command.
        Awaitility.await("the end of the node's children")
                .pollInSameThread()
                .dontCatchUncaughtExceptions()
                .pollInterval(Duration.ofMillis(5))
                .until(() -> children.stream()
                        .allMatch(child -> child.info().command().isEmpty()));
    }

    /// The stacks of all threads, including virtual ones.
    public String threadDump() throws IOException {
        Path file = logFile().resolveSibling("threads.txt");
        String jcmd = Path.of(System.getProperty("java.home"), "bin", "jcmd").toString();
        Command.run(
                        Deadline.get(),
                        List.of(jcmd, Long.toString(pid()), "Thread.dump_to_file", "-overwrite", file.toString()))
                .expectSuccess();
        return Files.readString(file);
    }
}
