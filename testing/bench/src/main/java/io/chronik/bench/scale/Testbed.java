package io.chronik.bench.scale;

import io.chronik.bench.broker.BrokerCluster;
import io.chronik.bench.broker.BrokerProcess;
import io.chronik.bench.broker.ChronikRecipe;
import io.chronik.bench.broker.KafkaRecipe;
import io.chronik.bench.broker.Recipe;
import io.chronik.bench.load.HttpCalls;
import io.chronik.bench.machine.DeviceFigures;
import io.chronik.bench.machine.HeapHistogram;
import io.chronik.bench.machine.Jcmd;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/// The nodes of one broker in one case. It runs the case's phases, prints their times, and fails a phase when a node
/// exits or the timeout passes. Closing it ends the nodes and all clients.
public final class Testbed implements AutoCloseable {
    private static final double QUIET_CORES_PER_NODE = 0.05;

    private final String label;
    private final Recipe recipe;
    private final Path work;
    private final ScaleOptions options;
    private final List<String> httpAddresses = new ArrayList<>();
    private final List<Runnable> cleanups = new ArrayList<>();
    private @Nullable BrokerCluster cluster;
    private @Nullable Admin admin;
    private boolean paused;
    private volatile int stoppedNode;
    private volatile String progress = "";

    public Testbed(String label, Recipe recipe, Path work, ScaleOptions options) {
        this.label = label;
        this.recipe = recipe;
        this.work = work;
        this.options = options;
    }

    /// Kafka ignores the settings that it does not know.
    void start(int nodes, int heapMib, Map<String, String> settings) {
        Recipe sized = switch (recipe.withoutRebalanceDelay().with(settings)) {
            case ChronikRecipe chronik -> chronik.withHeap(heapMib);
            case KafkaRecipe kafka -> kafka.withHeap(heapMib).with(KafkaRecipe.STOPPED_BETWEEN_RUNS);
            default -> throw new IllegalArgumentException(recipe.name() + " is not a broker");
        };
        BrokerProcess.freePorts(nodes).forEach(port -> httpAddresses.add("127.0.0.1:" + port));
        cluster = BrokerCluster.startEach(
                id -> sized.with(Map.of("chronik.http.listener", httpAddresses.get(id - 1))), work, nodes);
        int timeoutMs = 1000 * options.timeoutSeconds();
        admin = Admin.create(Map.of(
                "bootstrap.servers", cluster().target().bootstrap(),
                "request.timeout.ms", timeoutMs,
                "default.api.timeout.ms", timeoutMs));
        onClose(() -> admin().close(Duration.ZERO));
        phase(
                "start, pids " + cluster().target().pids(),
                () -> awaitNone(
                        "nodes",
                        () -> nodes - get(admin().describeCluster().nodes()).size()));
    }

    public void pause() {
        if (!paused) cluster().pause();
        paused = true;
    }

    public void resume() {
        if (paused) cluster().resume();
        paused = false;
    }

    BrokerCluster cluster() {
        return Objects.requireNonNull(cluster);
    }

    Admin admin() {
        return Objects.requireNonNull(admin);
    }

    HttpCalls http(int node) {
        return new HttpCalls(httpAddresses.get(node - 1));
    }

    boolean isChronik() {
        return recipe instanceof ChronikRecipe;
    }

    double runSeconds() {
        return options.seconds();
    }

    /// Of all nodes, so far.
    double cpuSeconds() {
        return cluster().target().cpu().broker();
    }

    /// Of the node that has the most.
    double liveHeapMb() {
        return cluster().nodes().stream()
                .mapToDouble(node -> HeapHistogram.of(node.pid()).liveBytes() / 1e6)
                .max()
                .orElseThrow();
    }

    /// A file that is kept beside the node's log.
    Path keptFile(BrokerProcess node, String suffix) {
        try {
            Path logs = Files.createDirectories(work.resolve("logs")).toAbsolutePath();
            return logs.resolve(node.directory().getFileName() + "-" + suffix);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Returns the node, whose exit is no failure until [#restart].
    BrokerProcess toStop(int node) {
        stoppedNode = node;
        return cluster().node(node);
    }

    void restart() {
        cluster().node(stoppedNode).restart();
        stoppedNode = 0;
    }

    /// A null value deletes the setting.
    void configure(ConfigResource.Type type, String name, String key, @Nullable String value) {
        var change = new AlterConfigOp(
                new ConfigEntry(key, value), value == null ? AlterConfigOp.OpType.DELETE : AlterConfigOp.OpType.SET);
        get(admin().incrementalAlterConfigs(Map.of(new ConfigResource(type, name), List.of(change)))
                .all());
    }

    /// Returns the seconds that it took.
    double phase(String name, Runnable steps) {
        progress = "";
        long beginNs = System.nanoTime();
        FutureTask<Double> task = new FutureTask<>(() -> {
            steps.run();
            return secondsSince(beginNs);
        });
        Thread.ofPlatform().daemon().name(name).start(task);
        try {
            for (int second = 1; second <= options.timeoutSeconds() + options.seconds(); second++) {
                try {
                    double seconds = task.get(1, TimeUnit.SECONDS);
                    print(String.format(Locale.ROOT, "%s: %.1f s", name, seconds));
                    return seconds;
                } catch (TimeoutException _) {
                    requireNodes();
                    if (second % 15 == 0 && !progress.isEmpty()) print(name + ": " + progress);
                }
            }
            throw new IllegalStateException("'" + name + "' exceeded --scale-timeout. " + progress);
        } catch (ExecutionException | InterruptedException e) {
            print(name + ": failed. " + progress);
            requireNodes();
            throw new IllegalStateException(e);
        } finally {
            task.cancel(true);
        }
    }

    private void requireNodes() {
        for (int id = 1; id <= cluster().nodes().size(); id++) {
            if (id != stoppedNode) cluster().node(id).requireAlive();
        }
    }

    /// Syncs, and waits until the nodes are quiet, for at most the length of a run.
    void settle() {
        phase("settle", () -> {
            DeviceFigures.sync();
            for (int second = 0; second < runSeconds(); second++) {
                double before = cpuSeconds();
                sleep(1);
                if (cpuSeconds() - before
                        < QUIET_CORES_PER_NODE * cluster().nodes().size()) return;
            }
        });
    }

    /// Within a phase, polls until `left` is 0. An expensive poll is made less often.
    void awaitNone(String what, IntSupplier left) {
        while (true) {
            long beginNs = System.nanoTime();
            int count = left.getAsInt();
            if (count == 0) return;
            onProgress("waiting for " + count + " " + what);
            sleep(Math.clamp(10 * secondsSince(beginNs), 0.05, 0.5));
        }
    }

    /// Shown if the phase takes long, or fails.
    void onProgress(String text) {
        progress = text;
    }

    void print(String text) {
        System.out.println("  " + label + ": " + text);
    }

    void onClose(Runnable cleanup) {
        cleanups.add(cleanup);
    }

    @Override
    public void close() {
        cleanups.reversed().forEach(Runnable::run);
        if (cluster == null) return;
        try (BrokerCluster nodes = cluster) {
            if (isChronik() && System.getenv().getOrDefault("CHRONIK_OPTS", "").contains("StartFlightRecording"))
                nodes.nodes().stream().filter(BrokerProcess::isAlive).forEach(this::dumpRecording);
        }
    }

    /// A killed JVM would lose its flight recording.
    private void dumpRecording(BrokerProcess node) {
        Path file = keptFile(node, "recording.jfr");
        node.resume();
        print(String.join(" ", Jcmd.run(node.pid(), "JFR.dump filename=" + file)));
    }

    static <T> T get(KafkaFuture<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }

    static double secondsSince(long beginNs) {
        return (System.nanoTime() - beginNs) / 1e9;
    }

    static void sleep(double seconds) {
        try {
            Thread.sleep(Duration.ofNanos((long) (1e9 * Math.max(0, seconds))));
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
    }
}
