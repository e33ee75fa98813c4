package io.chronik.security.authorization;

import io.chronik.api.authorization.Permission;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.Requirement;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Collectors;

/// Renders docs/reference/permissions.md from the authorization table.
final class PermissionsPage {
    private static final String HEAD = """
            # Permissions: the ACLs that each request needs

            Use this table to find the ACL that a client is missing. To check one user, run `chronik security can`, which
            names the ACL that decides. To grant a permission, see [Add an ACL](../security/acls.md#add-an-acl).

            - `READ`, `WRITE`, `DELETE` and `ALTER` each imply `DESCRIBE`. `ALTER_CONFIGS` implies `DESCRIBE_CONFIGS`.
            - `WRITE` on any topic implies `IDEMPOTENT_WRITE` on the cluster.
            - Where a row says "or", either permission is enough.
            - A request needs a permission only if it uses that resource or function. For example, Produce needs `WRITE` on
              the transactional id only for transactional records.
            - A topic that a request names by id is authorized by its name. An id that the node does not know gets
              `UNKNOWN_TOPIC_ID`, regardless of ACLs.
            - Chronik does not serve requests that are not in the table.

            This page is generated from the table that nodes enforce. A test compares Chronik's responses with Kafka 4.4's
            for every version of every request: without each permission in turn, and with only the required ACLs.

            | Request | Required permission | If it is missing |
            |---|---|---|
            """;

    private PermissionsPage() {}

    static String render() {
        return HEAD
                + AllApis.table().entries().stream()
                        .sorted(Comparator.comparing(entry -> entry.api().name))
                        .map(PermissionsPage::rows)
                        .collect(Collectors.joining());
    }

    private static String rows(ApiAuthorization<?, ?> entry) {
        String api = entry.api().name;
        if (entry.requirements().isEmpty()) return "| " + api + " | none | |\n";
        StringBuilder rows = new StringBuilder();
        for (Requirement requirement : entry.requirements().stream().distinct().toList())
            rows.append(
                    "| %s | %s | %s |\n".formatted(api, permission(requirement.permission()), whenDenied(requirement)));
        return rows.toString();
    }

    private static String permission(Permission permission) {
        String alternative =
                permission.orOnCluster() == null ? "" : " or `" + permission.orOnCluster() + "` on the cluster";
        return "`" + permission.operation() + "` on the " + resource(permission) + alternative;
    }

    private static String resource(Permission permission) {
        return permission.type().name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String whenDenied(Requirement requirement) {
        Permission permission = requirement.permission();
        return switch (requirement.whenDenied()) {
            case REJECT_REQUEST -> "`" + permission.deniedError() + "`";
            case REJECT_PART -> "`" + permission.deniedError() + "` for the affected entries";
            case REPORT -> "the request succeeds, and its status says what was not done";
            case OMIT -> "the information is omitted from the response";
        };
    }
}
