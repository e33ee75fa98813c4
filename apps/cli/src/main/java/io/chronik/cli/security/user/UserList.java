package io.chronik.cli.security.user;

import io.chronik.admin.security.IdentityAdmin;
import io.chronik.admin.security.PrincipalNames;
import io.chronik.admin.security.UserAdmin;
import io.chronik.cli.security.acl.ClusterAuthorization;
import io.chronik.commands.output.Table;
import io.chronik.protocol.identity.IdentityResponse;
import io.chronik.security.acl.AclPolicy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import picocli.CommandLine.Command;

/// `chronik security user list`.
@Command(
        name = "list",
        aliases = "ls",
        description = "List SCRAM users with their groups and number of ACLs, and revoked users.",
        footer = {"", "Examples:", "  chronik security user list", "  chronik security user list -o json"})
final class UserList extends IdentityCommand {
    private record Row(
            String user,
            List<String> mechanisms,
            boolean superUser,
            long rules,
            List<String> groups,
            Optional<Instant> revoked) {}

    @Override
    void run(Admin admin, IdentityAdmin identities) {
        AclPolicy policy = ClusterAuthorization.of(admin).policy();
        IdentityResponse.Directory directory = identities.directory();
        Map<String, List<ScramCredentialInfo>> users = new TreeMap<>();
        directory.revokedUsers().keySet().forEach(user -> users.put(user, List.of()));
        UserAdmin.all(admin).forEach(user -> users.put(user.name(), user.credentialInfos()));
        List<Row> rows = new ArrayList<>();
        users.forEach((user, credentials) -> rows.add(row(user, credentials, policy, directory)));
        Table table = new Table("USER", "MECHANISMS", "RULES", "GROUPS", "REVOKED").hideIfEmpty("GROUPS", "REVOKED");
        rows.forEach(row -> table.row(
                row.user,
                String.join(",", row.mechanisms),
                row.superUser ? "full access (super.users)" : row.rules,
                String.join(",", row.groups),
                row.revoked.orElse(null)));
        output.show(rows, table::print);
    }

    private static Row row(
            String user,
            List<ScramCredentialInfo> credentials,
            AclPolicy policy,
            IdentityResponse.Directory directory) {
        String principal = PrincipalNames.USER + user;
        List<String> groups = PrincipalNames.groupsOf(user, directory.groups());
        Optional<Instant> revoked =
                Optional.ofNullable(directory.revokedUsers().get(user)).map(Instant::ofEpochMilli);
        return new Row(
                user,
                credentials.stream()
                        .map(credential -> credential.mechanism().mechanismName())
                        .toList(),
                revoked.isEmpty() && !Collections.disjoint(policy.superUsers(), PrincipalNames.naming(user, groups)),
                policy.acls().stream()
                        .filter(acl -> acl.entry().principal().equals(principal))
                        .count(),
                groups,
                revoked);
    }
}
