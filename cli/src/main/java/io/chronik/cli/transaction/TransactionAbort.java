package io.chronik.cli.transaction;

import io.chronik.admin.Absent;
import io.chronik.admin.Answers;
import io.chronik.admin.transaction.Aborting;
import io.chronik.admin.transaction.Place;
import io.chronik.admin.transaction.State;
import io.chronik.cli.client.ClientCommand;
import io.chronik.cli.client.Converters;
import io.chronik.cli.client.ItemResults;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.TransactionDescription;
import org.apache.kafka.common.KafkaFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `chronik transactions abort`.
@Command(
        name = "abort",
        description = "Abort open transactions. Their producers are fenced: each has to begin anew, with"
                + " initTransactions(). A hanging transaction, which no coordinator knows, is named by its place.",
        footer = {
            "",
            "Examples:",
            "  chronik transactions abort billing-1 --dry-run",
            "  chronik transactions abort billing-1",
            "  chronik transactions abort --hanging orders:3@1042       as `chronik transactions list` shows it",
        })
final class TransactionAbort extends ClientCommand {
    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Parameters(paramLabel = "TRANSACTIONAL-ID", arity = "0..*", description = "The transactional ids.")
    private List<String> ids = List.of();

    @Option(
            names = "--hanging",
            paramLabel = Place.SYNTAX,
            converter = Converters.ToPlace.class,
            description = "A hanging transaction, by the offset at which it begins in a partition; can be repeated.")
    private List<Place> places = List.of();

    @Option(names = "--dry-run", description = "Show which transactions would be aborted, and change nothing.")
    private boolean dryRun;

    @Override
    protected void checkUsage() {
        if (ids.isEmpty() && places.isEmpty()) {
            throw new ParameterException(
                    spec.commandLine(), "say which: a transactional id, or --hanging " + Place.SYNTAX);
        }
    }

    @Override
    protected int run(Admin admin) {
        Aborting aborting = new Aborting(admin, connection.timeoutMs(), dryRun);
        aborting.checkPartitions(places);
        ItemResults results = new ItemResults(admin, Absent.Noun.transaction);
        var described = admin.describeTransactions(ids);
        for (String id : ids.stream().distinct().toList()) {
            KafkaFuture<TransactionDescription> answer = described.description(id);
            // An unknown id would be made by fencing it.
            if (results.succeeds(id, answer)) {
                results.await(
                        id, aborting.byId(id, State.of(Answers.await(answer).state())), done());
            }
        }
        for (Place place : places.stream().distinct().toList()) {
            results.await(place.toString(), aborting.hanging(place), done());
        }
        return results.show(output);
    }

    private String done() {
        return dryRun ? "would be aborted" : "ok";
    }
}
