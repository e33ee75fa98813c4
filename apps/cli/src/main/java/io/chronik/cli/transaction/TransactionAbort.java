package io.chronik.cli.transaction;

import io.chronik.admin.transaction.TransactionAborter;
import io.chronik.admin.transaction.TransactionStart;
import io.chronik.admin.transaction.TransactionStatus;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.client.Converters;
import io.chronik.commands.client.ItemResults;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.NotFound;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.common.KafkaFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik transactions abort`.
@Command(
        name = "abort",
        description = {
            "Abort open transactions.",
            "This fences their producers, which must call initTransactions() again. For a hanging transaction,"
                    + " which no coordinator knows, use --hanging."
        },
        footer = {
            "",
            "Examples:",
            "  chronik transactions abort billing-1 --dry-run",
            "  chronik transactions abort billing-1",
            "  chronik transactions abort --hanging orders:3@1042       as shown by `chronik transactions list`",
        })
final class TransactionAbort extends ClientCommand {

    @Parameters(paramLabel = "TRANSACTIONAL-ID", arity = "0..*", description = "Transactional IDs.")
    private List<String> ids = List.of();

    @Option(
            names = "--hanging",
            paramLabel = TransactionStart.SYNTAX,
            converter = Converters.ToTransactionStart.class,
            description = "Abort the hanging transaction that starts at this offset. Can be repeated.")
    private List<TransactionStart> starts = List.of();

    @Option(names = "--dry-run", description = "Show which transactions would be aborted, without aborting them.")
    private boolean dryRun;

    @Override
    protected void checkUsage() {
        if (ids.isEmpty() && starts.isEmpty()) {
            throw usage("missing transaction; pass a transactional ID or --hanging " + TransactionStart.SYNTAX);
        }
    }

    @Override
    protected int run(Admin admin) {
        TransactionAborter aborter = new TransactionAborter(admin, connection.timeoutMs(), dryRun);
        aborter.checkPartitions(starts);
        ItemResults results = new ItemResults(admin, NotFound.Kind.transaction);
        var described = admin.describeTransactions(ids);
        for (String id : ids.stream().distinct().toList()) {
            KafkaFuture<TransactionDescription> response = described.description(id);
            // Describe the ID first, because fencing an unknown one would create it.
            if (results.succeeds(id, response)) {
                results.await(
                        id,
                        aborter.byId(
                                id,
                                TransactionStatus.of(
                                        AdminResults.await(response).state())),
                        done());
            }
        }
        for (TransactionStart start : starts.stream().distinct().toList()) {
            results.await(start.toString(), aborter.hanging(start), done());
        }
        return results.show(output);
    }

    private String done() {
        return dryRun ? "would be aborted" : "ok";
    }
}
