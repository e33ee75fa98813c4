package io.chronik.cli.security.user;

import io.chronik.admin.security.UserAdmin;
import io.chronik.cli.security.acl.ClusterAuthorization;
import io.chronik.commands.client.AdministratorCommand;
import io.chronik.commands.output.Table;
import io.chronik.security.acl.AuthorizationState;
import java.util.Comparator;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.UserScramCredentialsDescription;
import picocli.CommandLine.Command;

/// `chronik security user list`.
@Command(
        name = "list",
        aliases = "ls",
        description = "List SCRAM users and the number of ACLs for each.",
        footer = {"", "Examples:", "  chronik security user list", "  chronik security user list -o json"})
final class UserList extends AdministratorCommand {
    private record Row(String user, List<String> mechanisms, boolean superUser, long rules) {}

    @Override
    protected int run(Admin admin) {
        AuthorizationState rules = ClusterAuthorization.of(admin);
        List<Row> rows = UserAdmin.all(admin).stream()
                .sorted(Comparator.comparing(UserScramCredentialsDescription::name))
                .map(user -> row(user, rules))
                .toList();
        output.show(rows, out -> {
            Table table = new Table("USER", "MECHANISMS", "RULES");
            rows.forEach(row -> table.row(
                    row.user,
                    String.join(",", row.mechanisms),
                    row.superUser ? "full access (super.users)" : row.rules));
            table.print(out);
        });
        return 0;
    }

    private static Row row(UserScramCredentialsDescription user, AuthorizationState rules) {
        String principal = "User:" + user.name();
        return new Row(
                user.name(),
                user.credentialInfos().stream()
                        .map(credential -> credential.mechanism().mechanismName())
                        .toList(),
                rules.policy().superUsers().contains(principal),
                rules.policy().acls().stream()
                        .filter(acl -> acl.entry().principal().equals(principal))
                        .count());
    }
}
