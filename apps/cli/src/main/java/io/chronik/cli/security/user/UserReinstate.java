package io.chronik.cli.security.user;

import io.chronik.admin.security.IdentityAdmin;
import io.chronik.admin.security.PrincipalNames;
import io.chronik.commands.output.OneLine;
import io.chronik.protocol.DidYouMean;
import io.chronik.protocol.Failure;
import java.util.Set;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik security user reinstate`.
@Command(
        name = "reinstate",
        description = {
            "Unblock the name of a revoked user.",
            "Nothing that was removed comes back, and earlier certificates and tokens stay invalid."
        },
        footer = {"", "Examples:", "  chronik security user reinstate ann"})
final class UserReinstate extends IdentityCommand {
    private record Result(String user, boolean dryRun) {}

    @Parameters(paramLabel = "USER", description = "A user name, or a certificate's distinguished name.")
    private String name = "";

    @Option(names = "--dry-run", description = "Only check that the user is revoked.")
    private boolean dryRun;

    @Override
    void run(Admin admin, IdentityAdmin identities) {
        String user = PrincipalNames.user(name);
        Set<String> revoked = identities.directory().revokedUsers().keySet();
        if (!revoked.contains(user))
            throw new Failure("user " + user + " is not revoked" + DidYouMean.among(revoked, user));
        if (!dryRun) identities.reinstate(user);
        output.show(
                new Result(user, dryRun),
                out -> out.println((dryRun ? "would reinstate " : "reinstated ") + OneLine.of(user)));
    }
}
