package io.chronik.cli.transaction;

import io.chronik.admin.transaction.PartitionTransactions;
import io.chronik.commands.client.ClientCommand;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NotFound;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik transactions describe`.
@Command(
        name = "describe",
        description = {
            "Describe transactions.",
            "Prints the state, producer, timeout, start time and partitions, and how many records each"
                    + " transaction blocks."
        },
        footer = {
            "",
            "Examples:",
            "  chronik transactions describe billing-1",
            "  chronik transactions describe billing-1 -o json",
        })
final class TransactionDescribe extends ClientCommand {
    @Parameters(paramLabel = "TRANSACTIONAL-ID", arity = "1..*", description = "Transactional IDs.")
    private List<String> ids = List.of();

    @Override
    protected int run(Admin admin) {
        PartitionTransactions writes = PartitionTransactions.everywhere(admin);
        var responses = admin.describeTransactions(ids);
        List<TransactionDetails> found = new ArrayList<>();
        boolean failed = false;
        for (String id : ids.stream().distinct().toList()) {
            try {
                found.add(TransactionDetails.of(
                        id, AdminResults.await(responses.description(id)), writes, Instant.now()));
            } catch (Failure e) {
                if (e.getCause() == null || !NotFound.isErrorResponse(e.getCause())) {
                    throw e;
                }
                output.warn(NotFound.reason(admin, NotFound.Kind.transaction, id, e.getCause()));
                failed = true;
            }
        }
        output.show(found, out -> found.forEach(transaction -> transaction.print(out)));
        return failed ? 1 : 0;
    }
}
