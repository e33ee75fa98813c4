package io.chronik.cli.group;

import io.chronik.admin.group.GroupTypes;
import io.chronik.admin.group.OffsetReset;
import io.chronik.admin.group.PartitionsArgument;
import io.chronik.admin.group.ResetTarget;
import io.chronik.admin.share.ShareOffsetReset;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.client.Converters;
import io.chronik.commands.output.Table;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.StartPoint;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.GroupType;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik group reset`. Unlike Kafka's tool, it applies the reset unless `--dry-run` is given.
@Command(
        name = "reset",
        aliases = {"seek", "reset-offsets"},
        description = {
            "Reset a consumer group's committed offsets, or a share group's start offsets.",
            "The group must have no active members. A share group delivers every record from its new start offset"
                    + " again, and its reset cannot be undone."
        },
        footer = {
            "",
            "Examples:",
            "  chronik group reset billing --to start --dry-run     show what would change",
            "  chronik group reset billing --to @-1h                rewind all its topics by one hour",
            "  chronik group reset billing --to -100 -t orders      100 records before the end of one topic",
            "  chronik group reset billing --to 42 -t orders:0,3    offset 42 in two partitions",
            "  chronik group reset billing --to shift:-10           ten records before the committed offset",
            "  chronik group reset billing --to undo                undo the last reset",
        })
final class GroupReset extends ClientCommand {
    @Parameters(paramLabel = "GROUP", description = "The group ID.")
    private String group = "";

    @Option(
            names = "--to",
            required = true,
            paramLabel = StartPoint.SYNTAX + "|shift:N|undo",
            converter = Converters.ToResetTarget.class,
            description = "The new position. -N is N records before the end, @timestamp is a time as in `chronik"
                    + " consume`, and shift:-N or shift:+N is relative to the committed offset. The result is"
                    + " limited to the offsets that the partition has.")
    private ResetTarget target = new ResetTarget.Shift(0);

    @Option(
            names = {"-t", "--topic", "--topics"},
            paramLabel = "TOPIC[:P,P]",
            converter = Converters.ToPartitionsArgument.class,
            description = "Only reset this topic, or these partitions of it. Can be repeated (default: all partitions"
                    + " with a committed offset).")
    private List<PartitionsArgument> arguments = List.of();

    @Option(names = "--share", description = "If the group does not exist, create it as a share group.")
    private boolean share;

    @Option(names = "--dry-run", description = "Show the new offsets without committing them.")
    private boolean dryRun;

    @Option(
            names = "--execute",
            hidden = true,
            description = "Has no effect; accepted for compatibility with kafka-consumer-groups.")
    @SuppressWarnings("unused") // accepted and of no effect
    private boolean execute;

    private record Result(String group, boolean dryRun, List<OffsetReset.Move> moves) {}

    @Override
    protected int run(Admin admin) {
        List<OffsetReset.Move> moves =
                share || GroupTypes.of(admin, group) == GroupType.SHARE ? resetShareGroup(admin) : reset(admin);
        Table table = new Table("TOPIC", "PARTITION", "PRIOR-OFFSET", "CURRENT-OFFSET", "READ-AGAIN", "SKIPPED");
        moves.forEach(move ->
                table.row(move.topic(), move.partition(), move.from(), move.to(), move.readAgain(), move.skipped()));
        output.show(new Result(group, dryRun, moves), out -> {
            table.print(out);
            if (dryRun) out.println("Dry run: no offsets were changed.");
        });
        return 0;
    }

    private List<OffsetReset.Move> reset(Admin admin) {
        try (NodeClient nodeClient = new NodeClient(connection.clientProperties())) {
            OffsetReset reset = new OffsetReset(admin, nodeClient, group);
            List<OffsetReset.Move> moves = reset.plan(target, arguments);
            if (!dryRun) reset.apply(moves);
            return moves;
        }
    }

    private List<OffsetReset.Move> resetShareGroup(Admin admin) {
        try (NodeClient nodeClient = new NodeClient(connection.clientProperties())) {
            ShareOffsetReset reset = new ShareOffsetReset(admin, nodeClient, group);
            List<OffsetReset.Move> moves = reset.plan(target, arguments);
            if (!dryRun) reset.apply(moves);
            return moves;
        }
    }
}
