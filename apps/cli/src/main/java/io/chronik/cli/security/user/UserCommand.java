package io.chronik.cli.security.user;

import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik security user`.
@Command(
        name = "user",
        description = "Manage SCRAM users, and revoke any user who leaves.",
        footer = {
            "",
            "Examples:",
            "  chronik security user list",
            "  chronik security user set ann",
            "  chronik security user revoke ann",
        })
public final class UserCommand extends CommandGroup {
    public UserCommand() {
        super(new UserList(), new UserSet(), new UserDelete(), new UserRevoke(), new UserReinstate());
    }
}
