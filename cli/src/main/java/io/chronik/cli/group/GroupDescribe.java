package io.chronik.cli.group;

import io.chronik.admin.AdminResults;
import io.chronik.admin.Failure;
import io.chronik.admin.NodeClient;
import io.chronik.admin.NotFound;
import io.chronik.admin.group.GroupDetails;
import io.chronik.admin.group.GroupReader;
import io.chronik.cli.client.ClientCommand;
import io.chronik.cli.output.Fields;
import io.chronik.cli.output.Table;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik group describe`.
@Command(
        name = "describe",
        description = {
            "Show the state, members, committed offsets and lag of consumer groups.",
            "Lag is shown in records and in seconds."
        },
        footer = {"", "Examples:", "  chronik group describe billing", "  chronik group describe billing -o json"})
final class GroupDescribe extends ClientCommand {
    @Parameters(paramLabel = "GROUP", arity = "1..*", description = "Consumer group IDs.")
    private List<String> names = List.of();

    @Override
    protected int run(Admin admin) {
        var responses = admin.describeConsumerGroups(names).describedGroups();
        List<ConsumerGroupDescription> found = new ArrayList<>();
        boolean failed = false;
        for (String name : names.stream().distinct().toList()) {
            try {
                found.add(AdminResults.await(AdminResults.resultFor(name, responses)));
            } catch (Failure e) {
                if (e.getCause() == null || !NotFound.isErrorResponse(e.getCause())) {
                    throw e;
                }
                output.warn(NotFound.reason(admin, NotFound.Kind.group, name, e.getCause()));
                failed = true;
            }
        }
        try (NodeClient nodeClient = new NodeClient(connection.clientProperties())) {
            List<GroupDetails> groups = new GroupReader(admin, nodeClient, connection.timeoutMs()).details(found);
            output.show(groups, out -> groups.forEach(group -> print(group, out)));
        }
        return failed ? 1 : 0;
    }

    private static void print(GroupDetails group, PrintWriter out) {
        Fields fields = new Fields(out, 13);
        fields.print("GROUP", group.group());
        fields.print(
                "COORDINATOR",
                group.coordinator() == null ? "none" : group.coordinatorId() + " (" + group.coordinator() + ")");
        fields.print("TYPE", group.type());
        fields.print("STATE", group.state());
        fields.print("BALANCER", group.balancer());
        fields.print("MEMBERS", group.members());
        fields.print("TOTAL-LAG", group.totalLag());
        fields.print("LAG-SECONDS", group.lagSeconds());
        fields.print("TREND", group.trend());
        out.println();
        if (group.partitions().isEmpty()) return;
        Table table = new Table(
                "TOPIC",
                "PARTITION",
                "CURRENT-OFFSET",
                "LOG-START-OFFSET",
                "LOG-END-OFFSET",
                "LAG",
                "MEMBER-ID",
                "CLIENT-ID",
                "HOST",
                "LAG-SECONDS");
        for (GroupDetails.Row row : group.partitions()) {
            table.row(
                    row.topic(),
                    row.partition(),
                    row.currentOffset(),
                    row.logStartOffset(),
                    row.logEndOffset(),
                    row.lag(),
                    row.memberId(),
                    row.clientId(),
                    row.host(),
                    row.lagSeconds());
        }
        table.print(out);
        out.println();
    }
}
