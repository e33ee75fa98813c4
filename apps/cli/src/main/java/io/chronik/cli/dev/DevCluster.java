package io.chronik.cli.dev;

import io.chronik.commands.client.BaseCommand;
import io.chronik.commands.output.Output;
import io.chronik.commands.output.Table;
import io.chronik.host.config.validation.DataDirectoryValidator;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik dev cluster`: starts the nodes in the background and returns when they are ready.
@Command(
        name = "cluster",
        description = {
            "Start a local cluster of N nodes in the background and wait until it is ready.",
            "Each node is a separate process. Run it again with the same directory to restart stopped nodes or"
                    + " to add more."
        },
        footer = {
            "",
            "Examples:",
            "  chronik dev cluster 3",
            "  chronik dev cluster 3 --dir /tmp/trial --any-port -o json",
            "  chronik dev cluster 5 --set num.partitions=12",
            "  chronik dev stop",
        })
final class DevCluster extends BaseCommand {
    private static final int MAX_NODES = 50;
    private static final long POLL_MS = 50;
    private static final String READY = "Chronik is ready";

    /// One output row. `status` is `started` if this command started the node, and `running` otherwise.
    private record Line(int id, String status, long pid, String kafka, String internal, String http, String data) {}

    /// A node that was just started. `logged` is the size of its log before the start.
    private record Starting(DevNode node, Process process, long logged) {}

    @Mixin
    private final Output output = new Output();

    @Parameters(paramLabel = "N", arity = "0..1", defaultValue = "3", description = "The number of nodes (default: 3).")
    private int count;

    @Option(
            names = {"-d", "--dir"},
            paramLabel = "DIR",
            defaultValue = "chronik-dev",
            description = "The directory for the nodes' data, their logs and cluster.json (default:"
                    + " ./${DEFAULT-VALUE}).")
    private Path directory = Path.of("chronik-dev");

    @Option(
            names = "--any-port",
            description = "Use any free ports instead of 9092, 9192 and so on. Later starts reuse them.")
    private boolean anyPort;

    @Option(
            names = {"-s", "--set"},
            paramLabel = "KEY=VALUE",
            description = "A broker setting for all nodes, by its Kafka name. Can be repeated.")
    private List<String> sets = new ArrayList<>();

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            defaultValue = "60",
            description = "How long to wait for the nodes to become ready (default: ${DEFAULT-VALUE}).")
    private int timeoutSeconds;

    @Override
    public Integer call() {
        if (count < 1 || count > MAX_NODES) {
            throw usage("cannot start " + count + " nodes; use a number from 1 to " + MAX_NODES);
        }
        DataDirectoryValidator.problem(directory.toString(), System.getenv()).ifPresent(problem -> {
            throw usage("--dir " + directory + ": " + problem);
        });
        Path home = directory.toAbsolutePath().normalize();
        DevClusterFile before = DevClusterFile.read(home).orElse(new DevClusterFile(count, List.of()));
        if (before.nodes().size() > count) {
            throw new Failure(
                    "the cluster in " + directory + " has " + before.nodes().size()
                            + " nodes; start all of them, decommission one with `chronik node remove`, or use"
                            + " another --dir");
        }
        DevClusterFile planned = new DevClusterFile(before.founders(), nodes(home, before.nodes()));
        DevClusterFile started = start(home, planned);
        List<Line> lines =
                started.nodes().stream().map(node -> line(node, before)).toList();
        output.show(lines, out -> {
            Table table = new Table("NODE", "STATUS", "PID", "KAFKA", "INTERNAL", "HTTP", "DATA");
            lines.forEach(
                    line -> table.row(line.id, line.status, line.pid, line.kafka, line.internal, line.http, line.data));
            table.print(out);
            out.println();
            out.println("export CHRONIK_BOOTSTRAP=" + started.bootstrap());
        });
        return 0;
    }

    private static Line line(DevNode node, DevClusterFile before) {
        boolean ranBefore = before.running().stream().anyMatch(other -> other.id() == node.id());
        return new Line(
                node.id(),
                ranBefore ? "running" : "started",
                node.pid(),
                node.kafka(),
                node.internal(),
                node.http(),
                node.data().toString());
    }

    /// The existing nodes, followed by as many new ones as are needed.
    private List<DevNode> nodes(Path home, List<DevNode> known) {
        List<DevNode> nodes = new ArrayList<>(known);
        List<DevPorts> taken = new ArrayList<>();
        while (nodes.size() < count) {
            int id = nodes.stream().mapToInt(DevNode::id).max().orElse(0) + 1;
            DevPorts ports = anyPort ? DevPorts.any(taken) : DevPorts.free(id);
            taken.add(ports);
            nodes.add(new DevNode(
                    id,
                    "127.0.0.1:" + ports.kafka(),
                    "127.0.0.1:" + ports.internal(),
                    "127.0.0.1:" + ports.http(),
                    home.resolve("node-" + id).toString(),
                    0,
                    0));
        }
        return nodes;
    }

    private DevClusterFile start(Path home, DevClusterFile planned) {
        try {
            Files.createDirectories(home);
        } catch (IOException e) {
            throw new Failure("cannot create " + home + ": " + e.getMessage(), e);
        }
        DevNodeLauncher launch = new DevNodeLauncher(System.getenv(), sets);
        List<DevNode> nodes = new ArrayList<>();
        List<Starting> starting = new ArrayList<>();
        for (DevNode node : planned.nodes()) {
            if (node.process().isPresent()) {
                nodes.add(node);
                continue;
            }
            long logged = sizeOf(node.log());
            Process process = launch.start(node, clusterFlags(node, planned));
            DevNode started = node.started(process.toHandle());
            nodes.add(started);
            starting.add(new Starting(started, process, logged));
        }
        DevClusterFile file = new DevClusterFile(planned.founders(), nodes);
        file.write(home);
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(timeoutSeconds);
        starting.forEach(one -> awaitReady(one, deadlineNs));
        return file;
    }

    /// The initial nodes bootstrap the cluster together. Nodes that are added later join it.
    private static List<String> clusterFlags(DevNode node, DevClusterFile planned) {
        List<DevNode> founders = planned.nodes()
                .subList(0, Math.min(planned.founders(), planned.nodes().size()));
        boolean bootstraps = founders.stream().anyMatch(founder -> founder.id() == node.id());
        return bootstraps
                ? List.of("--cluster", founders.stream().map(DevNode::member).collect(Collectors.joining(",")))
                : List.of("--join", founders.stream().map(DevNode::internal).collect(Collectors.joining(",")));
    }

    private static long sizeOf(Path log) {
        try {
            return Files.exists(log) ? Files.size(log) : 0;
        } catch (IOException e) {
            return 0;
        }
    }

    private static void awaitReady(Starting starting, long deadlineNs) {
        while (!isReady(starting)) {
            if (!starting.process.isAlive()) {
                throw new Failure("node " + starting.node.id() + " exited during startup; the last line of "
                        + starting.node.log() + " is: " + lastLine(starting.node.log()));
            }
            if (System.nanoTime() > deadlineNs) {
                throw new Failure("timeout waiting for node " + starting.node.id() + " to become ready; see "
                        + starting.node.log() + ", or stop all nodes with `chronik dev stop`");
            }
            AdminResults.pause(POLL_MS);
        }
    }

    private static boolean isReady(Starting starting) {
        try {
            byte[] bytes = Files.readAllBytes(starting.node.log());
            int from = (int) Math.min(bytes.length, starting.logged);
            return new String(bytes, from, bytes.length - from, java.nio.charset.StandardCharsets.UTF_8)
                    .contains(READY);
        } catch (IOException e) {
            return false;
        }
    }

    private static String lastLine(Path log) {
        try {
            List<String> lines = Files.readAllLines(log);
            return lines.isEmpty() ? "(empty)" : lines.getLast();
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
