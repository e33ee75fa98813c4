package io.chronik.cli.dev;

import io.chronik.protocol.Failure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `chronik dev stop`: stops all nodes at once. Their data is kept for the next `dev cluster`.
@Command(
        name = "stop",
        description = "Stop the nodes that `chronik dev cluster` started.",
        footer = {
            "",
            "Examples:",
            "  chronik dev stop",
            "  chronik dev stop --dir /tmp/trial --delete",
        })
final class DevStop extends DevShutdownCommand {
    @Option(names = "--kill", description = "Kill the nodes with SIGKILL instead of shutting them down cleanly.")
    private boolean kill;

    @Option(names = "--delete", description = "Also delete each node's directory and cluster.json.")
    private boolean delete;

    @Override
    public Integer call() {
        DevClusterFile file = file();
        end(file, _ -> true, kill);
        if (delete) delete(home(), file);
        return 0;
    }

    /// Deletes only the files that `dev cluster` created.
    private static void delete(Path home, DevClusterFile file) {
        try {
            for (DevNode node : file.nodes()) {
                Utils.delete(Path.of(node.directory()).toFile());
            }
            Files.deleteIfExists(home.resolve(DevClusterFile.NAME));
            try (Stream<Path> rest = Files.list(home)) {
                if (rest.findAny().isPresent()) {
                    return;
                }
            }
            Files.delete(home);
        } catch (IOException e) {
            throw new Failure("cannot delete all of " + home + ": " + e.getMessage(), e);
        }
    }
}
