package io.chronik.cli.aot;

import io.chronik.cli.Chronik;
import io.chronik.cli.node.NodeProcess;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.server.Node;
import io.chronik.server.config.NodeConfig;
import io.chronik.server.config.loader.NodeConfigLoader;
import io.chronik.server.config.loader.StartFlags;
import io.chronik.server.logging.JavaLogging;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A program of its own that the launcher runs once per build and JVM, so that the JVM can archive the classes that
/// a start, a recovery and a fail-over need (`-XX:AOTCacheOutput`): a node by itself, which starts again as if it
/// had been killed, then a cluster of three that loses one and gets it back, on free ports, and each command
/// against them. Leaves nothing behind.
final class NodeRehearsal {
    private static final List<String> SETTINGS =
            List.of("num.partitions=1", "offsets.topic.num.partitions=1", "group.initial.rebalance.delay.ms=0");
    /// The argument with which there is only a node, for the commands of another process.
    static final String SERVE = "serve";

    static final String SERVING = "serving at ";
    private static final String ANY_PORT = "127.0.0.1:0";
    private static final int NODES = 3;
    private static final long FORMING_SECONDS = 60;

    private final Path directory;
    private final TrainingCommands commands;

    private NodeRehearsal(Path directory) {
        this.directory = directory;
        this.commands = new TrainingCommands(directory);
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
                rehearsal.alone();
                rehearsal.together();
            }
        } finally {
            delete(directory);
        }
        System.exit(0);
    }

    private static NodeConfig configAlone(Path data) {
        return config(new StartFlags(data, ANY_PORT, ANY_PORT, ANY_PORT, null, null, null, null));
    }

    private static Node startAlone(Path data) {
        return Node.start(configAlone(data), _ -> Runtime.getRuntime().halt(1));
    }

    /// Says where the node is, and ends with its input.
    private void serve() throws IOException {
        try (Node node = startAlone(directory.resolve("alone"))) {
            System.out.println(SERVING + bootstrap(node));
            while (System.in.read() >= 0) {
                // Nobody says anything.
            }
        }
    }

    private void alone() throws IOException {
        TrainingCommands.command("start", "--help");
        Path data = directory.resolve("alone");
        Path killed = directory.resolve("killed");
        try (Node node = startAlone(data)) {
            commands.run(bootstrap(node));
            TrainingCrash.leave(bootstrap(node), data, killed);
        }
        NodeProcess.rehearse(configAlone(data));
        recover(killed);
    }

    /// The files were copied while they changed, so a node may refuse them.
    private static void recover(Path killed) {
        try {
            Node.start(
                            configAlone(killed),
                            failure -> System.err.println("AOT training: the recovered node failed: " + failure))
                    .close();
        } catch (RuntimeException e) {
            System.err.println("AOT training: crash recovery failed: " + e);
        }
    }

    /// What goes wrong here costs only the classes that are not archived.
    private void together() {
        Queue<Node> nodes = new ConcurrentLinkedQueue<>();
        try {
            List<Integer> ports = freePorts();
            String founders = IntStream.rangeClosed(1, NODES)
                    .mapToObj(id -> id + "@127.0.0.1:" + ports.get(id - 1))
                    .collect(Collectors.joining(","));
            CompletableFuture<?>[] starting = IntStream.rangeClosed(1, NODES)
                    .mapToObj(id -> inThread(() -> nodes.add(start(id, founders, ports.get(id - 1)))))
                    .toArray(CompletableFuture[]::new);
            CompletableFuture.allOf(starting)
                    .orTimeout(FORMING_SECONDS, TimeUnit.SECONDS)
                    .join();
            commands.run(bootstrap(nodes.element()));
            Node lost = nodes.remove();
            int id = lost.context().config().nodeId();
            lost.close();
            commands.runWithoutOne(bootstrap(nodes.element()));
            inThread(() -> nodes.add(start(id, founders, ports.get(id - 1))))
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
        }
    }

    private Node start(int id, String founders, int internalPort) {
        NodeConfig config = config(new StartFlags(
                directory.resolve("node-" + id),
                ANY_PORT,
                "127.0.0.1:" + internalPort,
                ANY_PORT,
                null,
                id,
                founders,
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

    /// Somebody may take one before a node does: then the cluster does not form.
    private static List<Integer> freePorts() throws IOException {
        List<ServerSocket> held = new ArrayList<>();
        try {
            for (int i = 0; i < NODES; i++) held.add(new ServerSocket(0, 1, InetAddress.getLoopbackAddress()));
            return held.stream().map(ServerSocket::getLocalPort).toList();
        } finally {
            for (ServerSocket socket : held) socket.close();
        }
    }

    private static String bootstrap(Node node) {
        return "127.0.0.1:" + node.ports().values().iterator().next();
    }

    /// A node that was late may still write there: what is left is not worth the archive.
    private static void delete(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        } catch (IOException | UncheckedIOException e) {
            System.err.println("AOT training: cannot delete the temporary directory: " + e);
        }
    }
}
