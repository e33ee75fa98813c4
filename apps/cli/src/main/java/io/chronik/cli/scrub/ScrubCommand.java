package io.chronik.cli.scrub;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik scrub`.
@Command(
        name = "scrub",
        description = "Verify the records on disk, and show damage and its repair.",
        footer = {"", "Examples:", "  chronik scrub status", "  chronik scrub start --wait"})
public final class ScrubCommand extends CommandGroup {
    public ScrubCommand() {
        super(new ScrubStatusCommand(), new ScrubStart(), new ScrubSkip());
    }
}
