package io.chronik.cli.cost;

import io.chronik.commands.client.ConnectionOptions;
import io.chronik.commands.output.Output;
import io.chronik.protocol.Failure;
import io.chronik.protocol.cost.Cost;
import io.chronik.protocol.cost.CostRequest;
import io.chronik.protocol.cost.Costs;
import io.chronik.protocol.cost.Proposal;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/// What a command's change costs. A command asks before it makes the change, and shows the costs on standard error if
/// the change, or its dry run, succeeds.
public record CostWarnings(Costs costs) {
    /// A change may be the remedy for a cluster in trouble, so this never fails.
    ///
    /// @param isDryRun whether to say it if the broker does not know the request
    public static CostWarnings ask(ConnectionOptions connection, List<Proposal> proposals, boolean isDryRun) {
        try (ExtensionClient client = new ExtensionClient(connection.clientProperties())) {
            return new CostRequest(proposals)
                    .send(client)
                    .map(CostWarnings::new)
                    .orElse(
                            isDryRun
                                    ? doubt("the broker is Apache Kafka, or an older release")
                                    : new CostWarnings(Costs.NONE));
        } catch (Failure failure) {
            return doubt(String.valueOf(failure.getMessage()));
        }
    }

    private static CostWarnings doubt(String reason) {
        return new CostWarnings(
                new Costs(List.of(new Cost(Cost.Kind.DOUBT, "", "cannot tell what the change costs: " + reason))));
    }

    public void show(Output output) {
        costs.lines().forEach(line -> output.warn(line.text()));
    }

    /// Shows the warnings for a command that has succeeded for `topics` only.
    public void show(Output output, Collection<String> topics) {
        if (!topics.isEmpty())
            where(cost -> cost.subject().isEmpty() || topics.contains(cost.subject()))
                    .show(output);
    }

    public CostWarnings where(Predicate<Cost> test) {
        return new CostWarnings(costs.where(test));
    }
}
