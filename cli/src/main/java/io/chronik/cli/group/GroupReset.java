package io.chronik.cli.group;

import io.chronik.admin.StartPoint;
import io.chronik.admin.group.OffsetReset;
import io.chronik.admin.group.PartitionsArgument;
import io.chronik.admin.group.ResetTarget;
import io.chronik.cli.client.ClientCommand;
import io.chronik.cli.client.Converters;
import io.chronik.cli.output.Table;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik group reset`: like every command it does what it says, unless `--dry-run` is given.
@Command(
        name = "reset",
        aliases = "seek",
        description = "Move the committed offsets of a group that has no members.",
        footer = {
            "",
            "Examples:",
            "  chronik group reset billing --to start --dry-run     show what would change",
            "  chronik group reset billing --to @-1h                back to an hour ago, all its topics",
            "  chronik group reset billing --to -100 -t orders      100 before the end, one topic",
            "  chronik group reset billing --to 42 -t orders:0,3    an offset, two partitions",
            "  chronik group reset billing --to shift:-10           ten back from where it is",
            "  chronik group reset billing --to undo                where it was before the last reset",
        })
final class GroupReset extends ClientCommand {
    @Parameters(paramLabel = "GROUP", description = "The group.")
    private String group = "";

    @Option(
            names = "--to",
            required = true,
            paramLabel = StartPoint.SYNTAX + "|shift:N|undo",
            converter = Converters.ToResetTarget.class,
            description = "Where to: -N is N before the end, @timestamp as in `chronik consume`,"
                    + " shift:-N and shift:+N count from the committed offset."
                    + " Always ends within what the partition has.")
    private ResetTarget target = new ResetTarget.Shift(0);

    @Option(
            names = {"-t", "--topic", "--topics"},
            paramLabel = "TOPIC[:P,P]",
            converter = Converters.ToPartitionsArgument.class,
            description = "Only this topic, or these partitions of it; can be repeated"
                    + " (default: all partitions with a committed offset).")
    private List<PartitionsArgument> arguments = List.of();

    @Option(names = "--dry-run", description = "Show what would change, and change nothing.")
    private boolean dryRun;

    @Option(names = "--execute", hidden = true, description = "The default; for those used to Kafka's own tool.")
    @SuppressWarnings("unused") // accepted and of no effect
    private boolean execute;

    private record Result(String group, boolean dryRun, List<OffsetReset.Move> moves) {}

    @Override
    protected int run(Admin admin) {
        OffsetReset reset = new OffsetReset(admin, group);
        List<OffsetReset.Move> moves = reset.plan(target, arguments);
        if (!dryRun) reset.apply(moves);
        Table table = new Table("TOPIC", "PARTITION", "PRIOR-OFFSET", "CURRENT-OFFSET", "READ-AGAIN", "SKIPPED");
        moves.forEach(move ->
                table.row(move.topic(), move.partition(), move.from(), move.to(), move.readAgain(), move.skipped()));
        output.show(new Result(group, dryRun, moves), out -> {
            table.print(out);
            if (dryRun) out.println("Dry run: nothing has changed.");
        });
        return 0;
    }
}
