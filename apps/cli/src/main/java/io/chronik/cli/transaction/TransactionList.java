package io.chronik.cli.transaction;

import io.chronik.admin.transaction.BlockedPartition;
import io.chronik.admin.transaction.ListedTransaction;
import io.chronik.admin.transaction.TransactionStatus;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.client.Converters;
import io.chronik.commands.client.NamePattern;
import io.chronik.commands.output.Table;
import io.chronik.protocol.DurationText;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik transactions list`.
@Command(
        name = "list",
        aliases = "ls",
        description = {
            "List transactions, the oldest open ones first.",
            "BLOCKED-RECORDS counts the records that read_committed consumers cannot read until the transaction"
                    + " ends. Hanging transactions, which no coordinator knows, have no transactional ID."
        },
        footer = {
            "",
            "Examples:",
            "  chronik transactions list",
            "  chronik transactions list --older-than 5m",
            "  chronik transactions list --state hanging -o json",
        })
final class TransactionList extends ClientCommand {
    private static final int PARTITIONS_SHOWN = 3;

    @Parameters(
            paramLabel = "REGEX",
            arity = "0..1",
            defaultValue = ".*",
            description = "Only list transactions whose whole transactional ID matches this regular expression.")
    private String expression = ".*";

    @Option(
            names = {"-s", "--state"},
            split = ",",
            paramLabel = "ongoing|preparecommit|prepareabort|hanging|completecommit|completeabort|empty",
            description = "Only list transactions in this state. Can be repeated.")
    private List<TransactionStatus> states = List.of();

    @Option(
            names = "--older-than",
            paramLabel = "TIME",
            converter = Converters.ToDuration.class,
            description = "Only list transactions that have been open for longer than this, such as 90s, 5m or 1h.")
    private @Nullable Duration olderThan;

    @Override
    protected int run(Admin admin) {
        Pattern pattern = NamePattern.of(expression);
        List<ListedTransaction> shown = ListedTransaction.ofCluster(admin).stream()
                .filter(each -> pattern.matcher(Objects.requireNonNullElse(each.transactionalId(), ""))
                        .matches())
                .filter(each -> states.isEmpty() || states.contains(each.state()))
                .filter(each -> olderThan == null || (each.ageMs() != null && each.ageMs() > olderThan.toMillis()))
                .toList();
        output.show(shown, out -> table(shown).print(out));
        return 0;
    }

    private static Table table(List<ListedTransaction> shown) {
        Table table =
                new Table("TRANSACTIONAL-ID", "STATE", "PRODUCER-ID", "SINCE", "AGE", "BLOCKED-RECORDS", "PARTITIONS");
        shown.forEach(each -> table.row(
                each.transactionalId(),
                each.state(),
                each.producerId(),
                each.since(),
                each.ageMs() == null ? null : DurationText.text(Duration.ofMillis(each.ageMs())),
                each.blockedRecords(),
                text(each.partitions())));
        return table;
    }

    private static String text(List<BlockedPartition> partitions) {
        String first = partitions.stream()
                .limit(PARTITIONS_SHOWN)
                .map(BlockedPartition::toString)
                .collect(Collectors.joining(","));
        int more = partitions.size() - PARTITIONS_SHOWN;
        return more <= 0 ? first : first + ",+" + more;
    }
}
