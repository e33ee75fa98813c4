package io.chronik.cli.security.acl;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik security acl`.
@Command(
        name = "acl",
        description = "List, add and remove ACLs (access control lists).",
        footer = {
            "",
            "Examples:",
            "  chronik security acl list ann",
            "  chronik security acl add ann read topic:orders group:billing",
            "  chronik security acl remove ann read topic:orders",
        })
public final class AclCommand extends CommandGroup {
    public AclCommand() {
        super(new AclList(), new AclAdd(), new AclRemove());
    }
}
