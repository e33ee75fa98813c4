package io.chronik.cli.group;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik group`.
@Command(
        name = "group",
        description = "List, describe, configure, reset and delete consumer, share and streams groups.",
        footer = {
            "",
            "Examples:",
            "  chronik group describe billing",
            "  chronik group reset billing --to start --dry-run",
        })
public final class GroupCommand extends CommandGroup {
    public GroupCommand() {
        super(
                new GroupList(),
                new GroupDescribe(),
                new GroupConfigure(),
                new GroupTimelineCommand(),
                new GroupTopology(),
                new GroupReset(),
                new GroupDeleteOffsets(),
                new GroupDelete());
    }
}
