package io.chronik.cli.aot;

import io.chronik.cli.Chronik;
import io.chronik.cli.aot.TrainingClient.Load;
import io.chronik.cli.node.NodeProcess;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.host.logging.JavaLogging;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.transport.ReservedPort;
import io.chronik.server.Node;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.utils.Utils;

/// The AOT training run for nodes. The launcher runs it once per build and JVM with `-XX:AOTCacheOutput`, so that
/// the JVM caches the classes needed for startup, crash recovery and failover.
///
/// It runs a single node, restarts it from files that look like a crash, and then runs a three-node cluster that
/// loses a node and gets it back. It runs a [TrainingClient] against each. It uses free ports and a temporary
/// directory, which it deletes.
final class NodeRehearsal {
    private static final List<String> SETTINGS = List.of(
            "num.partitions=1",
            "offsets.topic.num.partitions=1",
            "share.coordinator.state.topic.num.partitions=1",
            "group.initial.rebalance.delay.ms=0");
    /// With this argument, only a single node runs, as the server for a [CommandRehearsal].
    static final String SERVE = "serve";

    static final String SERVING = "serving at ";
    private static final String ANY_PORT = "127.0.0.1:0";
    private static final int NODES = 3;
    private static final long FORMING_SECONDS = 60;

    private final Path directory;

    private NodeRehearsal(Path directory) {
        this.directory = directory;
    }

    public static void main(String[] args) throws IOException {
        Chronik.prepare(new String[] {"start"});
        JavaLogging.bridge();
        Path directory = Files.createTempDirectory("chronik-rehearsal");
        try {
            NodeRehearsal rehearsal = new NodeRehearsal(directory);
            if (List.of(args).contains(SERVE)) {
                rehearsal.serve();
            } else {
                try (var client = new TrainingClient(directory)) {
                    rehearsal.trainSingleNode(client);
                    rehearsal.trainCluster(client);
                }
            }
        } finally {
            delete(directory);
        }
        System.exit(0);
    }

    private static NodeConfig singleNodeConfig(Path data) {
        return config(new StartFlags(data, ANY_PORT, ANY_PORT, ANY_PORT, null, null, null, null));
    }

    private static Node startSingleNode(Path data) {
        return Node.start(singleNodeConfig(data), _ -> Runtime.getRuntime().halt(1));
    }

    /// Prints the node's address, and runs until standard input is closed.
    private void serve() throws IOException {
        try (Node node = startSingleNode(directory.resolve("alone"))) {
            System.out.println(SERVING + bootstrap(node));
            while (System.in.read() >= 0) {
                // Only the end of the input matters.
            }
        }
    }

    private void trainSingleNode(TrainingClient client) throws IOException {
        TrainingCommands.command("start", "--help");
        Path data = directory.resolve("alone");
        Path killed = directory.resolve("killed");
        try (Node node = startSingleNode(data)) {
            client.run(Load.COMMANDS, bootstrap(node));
            client.run(Load.BEFORE_CRASH, bootstrap(node));
            TrainingCrash.copy(data, killed);
        }
        NodeProcess.rehearse(singleNodeConfig(data));
        recover(killed);
    }

    /// The files were copied while they were being written, so the node may reject them.
    private static void recover(Path killed) {
        try {
            Node.start(
                            singleNodeConfig(killed),
                            failure -> System.err.println("AOT training: the recovered node failed: " + failure))
                    .close();
        } catch (RuntimeException e) {
            System.err.println("AOT training: crash recovery failed: " + e);
        }
    }

    /// A failure here is not fatal: it only leaves some classes out of the cache.
    private void trainCluster(TrainingClient client) {
        Queue<Node> nodes = new ConcurrentLinkedQueue<>();
        List<ReservedPort> ports = new ArrayList<>();
        try {
            while (ports.size() < NODES) ports.add(ReservedPort.onLoopback());
            String initialVoters = IntStream.rangeClosed(1, NODES)
                    .mapToObj(id -> id + "@127.0.0.1:" + ports.get(id - 1).port())
                    .collect(Collectors.joining(","));
            CompletableFuture<?>[] starting = IntStream.rangeClosed(1, NODES)
                    .mapToObj(id -> inThread(() -> nodes.add(start(id, initialVoters, ports.get(id - 1)))))
                    .toArray(CompletableFuture[]::new);
            CompletableFuture.allOf(starting)
                    .orTimeout(FORMING_SECONDS, TimeUnit.SECONDS)
                    .join();
            client.run(Load.COMMANDS, bootstrap(nodes.element()));
            Node lost = nodes.remove();
            int id = lost.context().config().nodeId();
            lost.close();
            client.run(Load.WITHOUT_ONE_NODE, bootstrap(nodes.element()));
            inThread(() -> nodes.add(start(id, initialVoters, ports.get(id - 1))))
                    .orTimeout(FORMING_SECONDS, TimeUnit.SECONDS)
                    .join();
        } catch (IOException | RuntimeException e) {
            System.err.println("AOT training: the cluster run failed: " + e);
        } finally {
            CompletableFuture.allOf(
                            nodes.stream().map(node -> inThread(node::close)).toArray(CompletableFuture[]::new))
                    .handle((_, failure) -> {
                        if (failure != null)
                            System.err.println("AOT training: the cluster did not shut down cleanly: " + failure);
                        return failure;
                    })
                    .join();
            ports.forEach(ReservedPort::close);
        }
    }

    private Node start(int id, String initialVoters, ReservedPort internalPort) {
        NodeConfig config = config(new StartFlags(
                directory.resolve("node-" + id),
                ANY_PORT,
                "127.0.0.1:" + internalPort.handOver().getPort(),
                ANY_PORT,
                null,
                id,
                initialVoters,
                null));
        return Node.start(config, failure -> System.err.println("AOT training: node " + id + " failed: " + failure));
    }

    private static NodeConfig config(StartFlags flags) {
        return new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), SETTINGS, flags);
    }

    private static CompletableFuture<Void> inThread(Runnable task) {
        return CompletableFuture.runAsync(
                task, asynchronous -> Thread.ofPlatform().start(asynchronous));
    }

    private static String bootstrap(Node node) {
        return "127.0.0.1:" + node.ports().values().iterator().next();
    }

    /// A node that started late may still be writing here. Leftover files are no reason to lose the cache.
    private static void delete(Path directory) {
        try {
            Utils.delete(directory.toFile());
        } catch (IOException e) {
            System.err.println("AOT training: cannot delete the temporary directory: " + e);
        }
    }
}
