package io.chronik.cli.restore;

import io.chronik.admin.restore.RestoreReport;
import io.chronik.admin.restore.RestoreRequest;
import io.chronik.commands.client.ClientCommand;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik backup report`.
@Command(
        name = "report",
        description = {
            "Show what was restored from a backup.",
            "Lists where each partition ends, its recovery point, the transactions that were cut, and what was left out."
        },
        footer = {
            "",
            "Examples:",
            "  chronik backup report",
            "  chronik backup report orders",
            "  chronik backup report -o json"
        })
public final class ReportCommand extends ClientCommand {
    @Parameters(paramLabel = "TOPIC", arity = "0..1", description = "Show only this topic.")
    private @Nullable String topic;

    @Override
    protected int run(Admin admin) {
        try (ExtensionClient client = new ExtensionClient(connection.clientProperties())) {
            RestoreReport report = client.send(
                    RestoreRequest.extension(), new RestoreRequest.DescribeRestore(Optional.ofNullable(topic)));
            if (topic != null && report.topics().isEmpty())
                throw new Failure("there is no topic " + topic + " that was restored from a backup");
            output.show(report, out -> ReportText.print(report, out));
        }
        return 0;
    }
}
