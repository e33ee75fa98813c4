package io.chronik.security.authorization;

import io.chronik.server.authorization.Permission;
import io.chronik.server.authorization.Requirement;
import io.chronik.server.authorization.core.AuthorizationTable;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.common.protocol.ApiKeys;

/// docs/rights.md: the table as people read it.
final class PermissionsPage {
    private static final String HEAD = """
            # What each request needs

            This table is generated from the one that nodes enforce. A test compares their responses with those of Kafka 4.4,
            for each request in each version: without each permission in turn, and with no more than the needed ACLs.
            `chronik security can` tells what a user may do, and by which ACL.

            `READ`, `WRITE`, `DELETE` and `ALTER` each imply `DESCRIBE`, and `ALTER_CONFIGS` implies `DESCRIBE_CONFIGS`. A
            permission after "or" is one on the cluster, which makes the one before it unnecessary. `WRITE` on any topic implies
            `IDEMPOTENT_WRITE`. Requests that are not in the table are not served.

            A topic that a request names by id is authorized by its name. An id that the node does not know gets
            `UNKNOWN_TOPIC_ID`, whatever the ACLs say.

            | request | needs | without it |
            |---|---|---|
            """;

    private PermissionsPage() {}

    static String render() {
        return HEAD
                + AuthorizationTable.apis().stream()
                        .sorted(Comparator.comparing(api -> api.name))
                        .map(PermissionsPage::rows)
                        .collect(Collectors.joining());
    }

    private static String rows(ApiKeys api) {
        List<Requirement> needs = AuthorizationTable.needs(api);
        if (needs.isEmpty()) return "| " + api.name + " | nothing | |\n";
        StringBuilder rows = new StringBuilder();
        for (Requirement need : needs.stream().distinct().toList())
            rows.append(rows.isEmpty() ? "| " + api.name : "|")
                    .append(" | ")
                    .append(right(need.permission()))
                    .append(" | ")
                    .append(without(need))
                    .append(" |\n");
        return rows.toString();
    }

    private static String right(Permission right) {
        String wider = right.orOnCluster() == null ? "" : " or `" + right.orOnCluster() + "` on the cluster";
        return "`" + right.operation() + "` on " + what(right) + wider;
    }

    private static String what(Permission right) {
        return switch (right.type()) {
            case CLUSTER -> "the cluster";
            case TRANSACTIONAL_ID -> "the transactional id";
            case DELEGATION_TOKEN -> "the token";
            default -> "the " + right.type().name().toLowerCase(java.util.Locale.ROOT);
        };
    }

    private static String without(Requirement need) {
        return switch (need.whenDenied()) {
            case REJECT_REQUEST -> "`" + need.permission().deniedError() + "`";
            case REJECT_PART -> "`" + need.permission().deniedError() + "` for that part";
            case OMIT -> "left out";
        };
    }
}
