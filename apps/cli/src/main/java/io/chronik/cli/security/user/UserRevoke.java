package io.chronik.cli.security.user;

import io.chronik.admin.security.IdentityAdmin;
import io.chronik.admin.security.ListedAcl;
import io.chronik.admin.security.PrincipalNames;
import io.chronik.commands.output.Fields;
import io.chronik.protocol.identity.IdentityResponse;
import io.chronik.security.acl.AclPolicy;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.acl.AclBinding;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik security user revoke`.
@Command(
        name = "revoke",
        description = {
            "End all access of a user who leaves.",
            "Removes the user's passwords, logins, delegation tokens, memberships and ALLOW ACLs, rejects its"
                    + " certificates, and closes its connections. The name is blocked until `security user reinstate`."
        },
        footer = {
            "",
            "Examples:",
            "  chronik security user revoke ann --dry-run",
            "  chronik security user revoke sso:ann",
            "  chronik security user revoke 'CN=billing,O=shop'"
        })
final class UserRevoke extends IdentityCommand {
    private record Result(
            String user,
            boolean dryRun,
            boolean hadPassword,
            int logins,
            int delegationTokens,
            List<String> groups,
            List<ListedAcl> acls,
            List<String> notes) {}

    @Parameters(paramLabel = "USER", description = "A user name, or a certificate's distinguished name.")
    private String name = "";

    @Option(names = "--dry-run", description = "Show what would be removed, without changing anything.")
    private boolean dryRun;

    @Override
    void run(Admin admin, IdentityAdmin identities) {
        String user = PrincipalNames.user(name);
        IdentityResponse.RevokedUser gone = identities.revoke(user, dryRun);
        List<AclBinding> acls =
                gone.acls().stream().map(IdentityResponse.Rule::binding).toList();
        var result = new Result(
                user,
                dryRun,
                gone.hadPassword(),
                gone.logins(),
                gone.delegationTokens(),
                gone.groups(),
                ListedAcl.sorted(acls),
                gone.notes());
        output.show(result, out -> {
            Fields fields = new Fields(out, 19);
            fields.print(dryRun ? "WOULD REVOKE" : "REVOKED", user);
            fields.print("PASSWORD", gone.hadPassword() ? "yes" : "no");
            fields.print("LOGINS", gone.logins());
            fields.print("DELEGATION TOKENS", gone.delegationTokens());
            fields.print("GROUPS", String.join(", ", gone.groups()));
            acls.forEach(acl -> fields.print("ACL", AclPolicy.text(acl)));
            gone.notes().forEach(note -> fields.print("NOTE", note));
        });
    }
}
