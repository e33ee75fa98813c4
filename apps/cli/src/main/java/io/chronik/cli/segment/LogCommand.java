package io.chronik.cli.segment;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik log`.
@Command(
        name = "log",
        description = "Inspect a partition's log segments and indexes.",
        footer = {"", "Examples:", "  chronik log dump chronik-data/*/00000000000000000000.log"})
public final class LogCommand extends CommandGroup {
    public LogCommand() {
        super(new LogDump());
    }
}
