package io.chronik.it.recovery;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Runs `chronik cluster recover` as a process.
public final class RecoverCommandLine {
    private RecoverCommandLine() {}

    public static Command.Result run(List<Path> directories, String... options) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of("cluster", "recover"));
        directories.forEach(directory -> command.addAll(List.of("--data-dir", directory.toString())));
        command.addAll(List.of(options));
        return Command.run(Deadline.get(), command);
    }
}
