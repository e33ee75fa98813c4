package io.chronik.cli.inventory;

import io.chronik.admin.client.ClientInfo;
import io.chronik.admin.client.ClientInfo.Reported;
import io.chronik.admin.client.ClientListing;
import io.chronik.admin.client.ClientQuery;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Fields;
import io.chronik.commands.output.Table;
import io.chronik.protocol.Failure;
import io.chronik.protocol.extension.ExtensionClient;
import java.io.PrintWriter;
import java.util.List;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/// `chronik client describe`.
@Command(
        name = "describe",
        description = "Show a client's topics and errors, and the metrics that it has pushed.",
        footer = {"", "Examples:", "  chronik client describe billing", "  chronik client describe billing -o json"})
final class ClientDescribe extends ClientCommand {
    private static final int NAME_WIDTH = 16;

    @Parameters(paramLabel = "CLIENT-ID", description = "The client's client.id.")
    private String clientId = "";

    @Override
    protected int run(Admin admin) {
        ClientListing listing;
        try (ExtensionClient cluster = new ExtensionClient(connection.clientProperties())) {
            listing = cluster.send(ClientQuery.extension(), ClientQuery.byId(clientId));
        }
        listing.warnings().forEach(output::warn);
        if (listing.clients().isEmpty()) {
            throw new Failure("no client with the ID " + clientId
                    + " has been connected in the last 15 minutes; `chronik client list` shows those that have");
        }
        output.show(listing.clients(), out -> print(listing.clients(), out));
        return 0;
    }

    /// One id may be used with several libraries, versions and users.
    private static void print(List<ClientInfo> clients, PrintWriter out) {
        for (int i = 0; i < clients.size(); i++) {
            if (i > 0) out.println();
            ClientInfo client = clients.get(i);
            printFields(client, new Fields(out, NAME_WIDTH));
            if (!client.topics().isEmpty()) printSection(topics(client), out);
            if (!client.errors().isEmpty()) printSection(errors(client), out);
            if (!client.metrics().isEmpty()) printSection(metrics(client), out);
        }
    }

    private static void printFields(ClientInfo client, Fields fields) {
        fields.print("CLIENT-ID", client.clientId());
        fields.print("LIBRARY", client.software());
        fields.print("VERSION", client.version());
        fields.print("USER", client.user());
        fields.print("ADDRESSES", String.join(",", client.addresses()));
        fields.print("NODES", client.nodes().stream().map(String::valueOf).collect(Collectors.joining(",")));
        fields.print("CONNECTIONS", client.connections());
        fields.print("IDLE", ClientText.age(client.idleMs()));
        fields.print("CLIENT-MS", ClientText.latency(client.reported().flatMap(Reported::latency)));
        fields.print(
                "FAILED-RECORDS", client.reported().map(Reported::failedRecords).orElse(null));
    }

    private static void printSection(Table table, PrintWriter out) {
        out.println();
        table.print(out);
    }

    private static Table topics(ClientInfo client) {
        Table table = new Table("TOPIC", "ROLE", "BYTES", "PRODUCE-MS", "ERRORS");
        client.topics()
                .forEach(use -> table.row(
                        use.topic(), use.role(), use.sizeBytes(), ClientText.latency(use.latency()), use.errors()));
        return table;
    }

    private static Table errors(ClientInfo client) {
        Table table = new Table("REQUEST", "ERROR", "COUNT", "AGE");
        client.errors()
                .forEach(error -> table.row(error.api(), error.error(), error.count(), ClientText.age(error.idleMs())));
        return table;
    }

    private static Table metrics(ClientInfo client) {
        Table table = new Table("METRIC", "VALUE", "TOPIC", "LABELS", "INSTANCE", "AGE");
        client.metrics()
                .forEach(metric -> table.row(
                        metric.name(),
                        ClientText.number(metric.value(), 3),
                        metric.topic().orElse(null),
                        metric.labels(),
                        metric.instanceId(),
                        ClientText.age(metric.idleMs())));
        return table.hideIfEmpty("TOPIC", "LABELS");
    }
}
