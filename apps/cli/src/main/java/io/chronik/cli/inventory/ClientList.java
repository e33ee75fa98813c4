package io.chronik.cli.inventory;

import io.chronik.admin.client.ClientInfo;
import io.chronik.admin.client.ClientInfo.Reported;
import io.chronik.admin.client.ClientInfo.Role;
import io.chronik.admin.client.ClientInfo.TopicUse;
import io.chronik.admin.client.ClientListing;
import io.chronik.admin.client.ClientQuery;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Table;
import io.chronik.protocol.extension.ExtensionClient;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik client list`.
@Command(
        name = "list",
        aliases = "ls",
        description = {
            "List the clients that are connected, or were in the last 15 minutes.",
            "Latencies are average/maximum. PRODUCE-MS is measured by the nodes. CLIENT-MS is what the client reports"
                    + " for its produce or fetch requests, if it pushes metrics."
        },
        footer = {
            "",
            "Examples:",
            "  chronik client list",
            "  chronik client list librdkafka",
            "  chronik client list --topic orders -o json",
        })
final class ClientList extends ClientCommand {
    @Parameters(
            paramLabel = "TEXT",
            arity = "0..1",
            description = "Only list clients whose ID, library, version, user or address contains this text.")
    private @Nullable String filter;

    @Option(names = "--topic", paramLabel = "TOPIC", description = "Only list clients that use this topic.")
    private @Nullable String topic;

    @Override
    protected int run(Admin admin) {
        var query = new ClientQuery(Optional.ofNullable(filter), Optional.ofNullable(topic), Optional.empty());
        try (ExtensionClient cluster = new ExtensionClient(connection.clientProperties())) {
            ClientListing listing = cluster.send(ClientQuery.extension(), query);
            output.show(listing.clients(), out -> table(listing.clients()).print(out));
            listing.warnings().forEach(output::warn);
        }
        return 0;
    }

    private static Table table(List<ClientInfo> clients) {
        Table table = new Table(
                "CLIENT-ID",
                "LIBRARY",
                "VERSION",
                "USER",
                "CONNECTIONS",
                "IDLE",
                "PRODUCES",
                "CONSUMES",
                "PRODUCE-MS",
                "CLIENT-MS",
                "ERRORS");
        for (ClientInfo client : clients) {
            table.row(
                    client.clientId(),
                    client.software(),
                    client.version(),
                    client.user().equals("User:ANONYMOUS") ? null : client.user(),
                    client.connections(),
                    ClientText.age(client.idleMs()),
                    topics(client, true),
                    topics(client, false),
                    ClientText.latency(client.produceLatency()),
                    ClientText.latency(client.reported().flatMap(Reported::latency)),
                    client.errorCount());
        }
        return table.hideIfEmpty("USER");
    }

    private static String topics(ClientInfo client, boolean produced) {
        return ClientText.some(client.topics().stream()
                .filter(use -> (use.role() == Role.produce) == produced)
                .map(TopicUse::topic)
                .distinct()
                .toList());
    }
}
