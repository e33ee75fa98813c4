package io.chronik.cli.security.user;

import io.chronik.admin.security.IdentityAdmin;
import io.chronik.admin.security.ListedAcl;
import io.chronik.cli.security.acl.AclList;
import io.chronik.commands.client.ConnectedCommand;
import io.chronik.commands.output.Fields;
import io.chronik.protocol.identity.IdentityResponse;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;

/// `chronik whoami`. It connects as `chronik topic` does, and so does not fall back to the administrator's files.
@Command(
        name = "whoami",
        description = "Show your user, your groups, and the ACLs that each gives you.",
        footer = {"", "Examples:", "  chronik whoami", "  chronik whoami --command-config ann.properties -o json"})
public final class WhoamiCommand extends ConnectedCommand {
    /// @param source `provider` or `cluster`
    private record Membership(String group, String source) {}

    private record Result(
            String principal,
            List<Membership> groups,
            Optional<String> superUserAs,
            boolean authorizationEnabled,
            List<ListedAcl> acls) {}

    @Override
    public Integer call() {
        try (IdentityAdmin identities = new IdentityAdmin(connection.clientProperties())) {
            IdentityResponse.Identity own = identities.identity();
            List<Membership> groups = new ArrayList<>();
            own.providerGroups().forEach(group -> groups.add(new Membership(group, "provider")));
            own.clusterGroups().forEach(group -> groups.add(new Membership(group, "cluster")));
            List<ListedAcl> acls = ListedAcl.sorted(
                    own.acls().stream().map(IdentityResponse.Rule::binding).toList());
            Result result = new Result(own.principal(), groups, own.superUserAs(), own.isAuthorizationEnabled(), acls);
            output.show(result, out -> print(result, out));
            return 0;
        }
    }

    private static void print(Result result, PrintWriter out) {
        Fields fields = new Fields(out, 11);
        fields.print("PRINCIPAL", result.principal);
        result.groups.forEach(each -> fields.print("GROUP", each.group + " (from the " + each.source + ")"));
        if (!result.authorizationEnabled) fields.print("ACCESS", "full: authorization is not enabled");
        else if (result.superUserAs.isPresent())
            fields.print("ACCESS", "full: " + result.superUserAs.get() + " is in super.users");
        else if (result.acls.isEmpty()) fields.print("ACCESS", "no ACL names you or your groups");
        else {
            out.println();
            AclList.table(result.acls).print(out);
        }
    }
}
