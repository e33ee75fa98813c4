package io.chronik.cli.queue;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik queue`.
@Command(
        name = "queue",
        description = "Return the dead letters of a share group.",
        footer = {
            "",
            "Examples:",
            "  chronik queue redrive workers --dry-run",
            "",
            "`chronik group describe` shows the state of a share group.",
        })
public final class QueueCommand extends CommandGroup {
    public QueueCommand() {
        super(new QueueRedrive());
    }
}
