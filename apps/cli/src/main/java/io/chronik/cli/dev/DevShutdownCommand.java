package io.chronik.cli.dev;

import io.chronik.commands.client.BaseCommand;
import io.chronik.commands.output.Output;
import io.chronik.commands.output.Table;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The base class of the commands that stop or kill nodes of a development cluster.
abstract class DevShutdownCommand extends BaseCommand {
    private static final long TIMEOUT_SECONDS = 30;
    private static final long POLL_MS = 20;

    private record Stopped(int id, String status) {}

    @Mixin
    private final Output output = new Output();

    @Option(
            names = {"-d", "--dir"},
            paramLabel = "DIR",
            defaultValue = "chronik-dev",
            description = "The cluster's directory (default: ./${DEFAULT-VALUE}).")
    private Path directory = Path.of("chronik-dev");

    Path home() {
        return directory.toAbsolutePath().normalize();
    }

    DevClusterFile file() {
        return DevClusterFile.read(home())
                .orElseThrow(() -> new Failure(directory.resolve(DevClusterFile.NAME)
                        + " does not exist; pass the cluster's directory with --dir"));
    }

    /// Signals all `chosen` nodes at once, waits for them to exit, and prints the outcome for each.
    void end(DevClusterFile file, Predicate<DevNode> chosen, boolean kill) {
        List<DevNode> nodes = file.nodes().stream().filter(chosen).toList();
        Map<Integer, ProcessHandle> running = new TreeMap<>();
        nodes.forEach(node -> node.process().ifPresent(process -> running.put(node.id(), process)));
        running.values().forEach(kill ? ProcessHandle::destroyForcibly : ProcessHandle::destroy);
        List<Stopped> stopped = new ArrayList<>();
        for (DevNode node : nodes) {
            ProcessHandle process = running.get(node.id());
            stopped.add(new Stopped(node.id(), process == null ? "was not running" : await(node, process, kill)));
        }
        new DevClusterFile(
                        file.founders(),
                        file.nodes().stream()
                                .map(node -> chosen.test(node) ? node.stopped() : node)
                                .toList())
                .write(home());
        Table table = new Table("NODE", "STATUS");
        stopped.forEach(node -> table.row(node.id, node.status));
        output.show(stopped, table::print);
    }

    /// Polls instead of using `onExit`, which would also wait until the process has been reaped.
    private static String await(DevNode node, ProcessHandle process, boolean kill) {
        long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (node.process().isPresent()) {
            if (System.nanoTime() > deadlineNs) {
                boolean _ = process.destroyForcibly();
                return "killed after " + TIMEOUT_SECONDS + " s";
            }
            AdminResults.pause(POLL_MS);
        }
        return kill ? "killed" : "stopped";
    }
}
