package io.chronik.cli.group;

import io.chronik.admin.group.GroupDescriptions;
import io.chronik.admin.group.GroupDetails;
import io.chronik.admin.group.GroupReader;
import io.chronik.admin.group.GroupTypes;
import io.chronik.admin.share.ShareGroupDetails;
import io.chronik.admin.share.ShareGroupReader;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Fields;
import io.chronik.commands.output.Table;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.NotFound;
import io.chronik.protocol.extension.ExtensionClient;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConsumerGroupDescription;
import org.apache.kafka.clients.admin.ShareGroupDescription;
import org.apache.kafka.common.GroupType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik group describe`.
@Command(
        name = "describe",
        description = {
            "Show the state, members, offsets and lag of groups.",
            "Lag is shown in records and in seconds. For a share group, it shows how many records are waiting, in"
                    + " flight, backing off, delayed and dead, and which member holds which records."
        },
        footer = {"", "Examples:", "  chronik group describe billing", "  chronik group describe billing -o json"})
final class GroupDescribe extends ClientCommand {
    @Parameters(paramLabel = "GROUP", arity = "1..*", description = "Group IDs.")
    private List<String> names = List.of();

    @Override
    protected int run(Admin admin) {
        List<String> groups = names.stream().distinct().toList();
        Map<Boolean, List<String>> byIsShare = partition(admin, groups);
        List<String> shareNames = byIsShare.getOrDefault(true, List.of());
        List<String> consumerNames = byIsShare.getOrDefault(false, List.of());
        List<ConsumerGroupDescription> consumers =
                found(admin, consumerNames, GroupDescriptions.of(admin, consumerNames));
        List<ShareGroupDescription> shares =
                found(admin, shareNames, admin.describeShareGroups(shareNames).describedGroups());
        Map<String, Object> properties = connection.clientProperties();
        try (NodeClient nodeClient = new NodeClient(properties);
                ExtensionClient extensions = new ExtensionClient(properties)) {
            List<GroupDetails> lags = new GroupReader(admin, nodeClient, connection.timeoutMs()).details(consumers);
            List<ShareGroupDetails> queues =
                    new ShareGroupReader(nodeClient, extensions).details(shares, ShareGroupReader.ALL_HOLDS);
            output.show(Stream.concat(lags.stream(), queues.stream()).toList(), out -> {
                lags.forEach(group -> print(group, out));
                queues.forEach(group -> new ShareGroupText(group, System.currentTimeMillis(), out).print());
            });
        }
        return consumers.size() + shares.size() < groups.size() ? 1 : 0;
    }

    private static Map<Boolean, List<String>> partition(Admin admin, List<String> groups) {
        Map<String, GroupType> types = GroupTypes.of(admin, groups);
        return groups.stream().collect(Collectors.partitioningBy(group -> types.get(group) == GroupType.SHARE));
    }

    /// Warns about each group that the cluster does not describe.
    private <T> List<T> found(Admin admin, List<String> groups, Map<String, ? extends Future<T>> responses) {
        List<T> found = new ArrayList<>();
        for (String name : groups) {
            try {
                found.add(AdminResults.await(AdminResults.resultFor(name, responses)));
            } catch (Failure e) {
                if (e.getCause() == null || !NotFound.isErrorResponse(e.getCause())) {
                    throw e;
                }
                output.warn(NotFound.reason(admin, NotFound.Kind.group, name, e.getCause()));
            }
        }
        return found;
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
        StreamsMembersTable.print(group.streamsMembers(), out);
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
