package io.chronik.cli.security;

import io.chronik.cli.security.acl.AclCommand;
import io.chronik.cli.security.acl.CanCommand;
import io.chronik.cli.security.check.CheckCommand;
import io.chronik.cli.security.quota.QuotaCommand;
import io.chronik.cli.security.tls.AdmitCommand;
import io.chronik.cli.security.tls.FinishCommand;
import io.chronik.cli.security.tls.InitCommand;
import io.chronik.cli.security.tls.RenewCommand;
import io.chronik.cli.security.user.LoginsCommand;
import io.chronik.cli.security.user.OidcCommand;
import io.chronik.cli.security.user.TeamCommand;
import io.chronik.cli.security.user.UserCommand;
import io.chronik.cli.security.user.UserGroupCommand;
import io.chronik.commands.client.CommandGroup;
import picocli.CommandLine.Command;

/// `chronik security`.
@Command(
        name = "security",
        description = "Set up TLS, authentication and ACLs, and rotate certificates.",
        footer = {
            "",
            "Examples:",
            "  chronik security init",
            "  chronik security user set ann",
            "  chronik security acl add ann read topic:orders group:billing",
            "  chronik security can ann write topic:orders",
            "  chronik security check",
        })
public final class SecurityRootCommand extends CommandGroup {
    public SecurityRootCommand() {
        super(
                new InitCommand(),
                new FinishCommand(),
                new RenewCommand(),
                new AdmitCommand(),
                new CheckCommand(),
                new UserCommand(),
                new UserGroupCommand(),
                new TeamCommand(),
                new LoginsCommand(),
                new OidcCommand(),
                new QuotaCommand(),
                new AclCommand(),
                new CanCommand());
    }
}
