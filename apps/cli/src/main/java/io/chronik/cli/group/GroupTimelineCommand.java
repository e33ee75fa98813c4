package io.chronik.cli.group;

import io.chronik.admin.group.GroupHistory;
import io.chronik.admin.group.GroupReader;
import io.chronik.admin.group.GroupTypes;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Table;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import java.time.Instant;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.GroupType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik group timeline`.
@Command(
        name = "timeline",
        description = {
            "Show a consumer group's rebalance history.",
            "It lists the members that joined, left or were fenced, and why."
        },
        footer = {"", "Examples:", "  chronik group timeline billing", "  chronik group timeline billing -o json"})
final class GroupTimelineCommand extends ClientCommand {
    @Parameters(paramLabel = "GROUP", description = "The consumer group ID.")
    private String group = "";

    @Override
    protected int run(Admin admin) {
        if (GroupTypes.of(admin, group) == GroupType.SHARE) {
            throw new Failure("group " + group + " is a share group, which has no timeline; `chronik group describe`"
                    + " shows its members");
        }
        try (NodeClient nodeClient = new NodeClient(connection.clientProperties())) {
            List<GroupHistory.Event> events = GroupHistory.of(nodeClient, GroupReader.named(admin, group))
                    .orElseThrow(() -> new Failure(
                            "the coordinator of group " + group + " does not record a timeline; only Chronik nodes do"))
                    .timeline();
            Table table = new Table("TIME", "EVENT", "CLIENT-ID", "HOST", "MEMBER-ID", "REASON");
            events.forEach(each -> table.row(
                    Instant.ofEpochMilli(each.timeMs()),
                    each.event(),
                    each.clientId(),
                    each.host(),
                    each.memberId(),
                    each.reason()));
            output.show(events, table::print);
            return 0;
        }
    }
}
