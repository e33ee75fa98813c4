package io.chronik.cli.completion;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.client.ClientInfo;
import io.chronik.admin.client.ClientQuery;
import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.LinkSummary;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.commands.client.BaseCommand;
import io.chronik.commands.client.ConnectionOptions;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.extension.ExtensionClient;
import io.chronik.protocol.trash.TrashClient;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.function.Function;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.common.KafkaFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/// `chronik completion names topics`, which the completion scripts run while the user waits. Prints one name per
/// line. On an error or a timeout it prints nothing.
@Command(
        name = "names",
        hidden = true,
        description = "Print names from the cluster, for the completion scripts.",
        footer = {"", "Examples:", "  chronik completion names topics"})
final class NamesCommand extends BaseCommand {
    private static final long TIMEOUT_MS = 1_500;
    /// Names with whitespace or control characters cannot be offered as one word on one line.
    private static final String WORD = "[^\\s\\p{C}]+";

    /// The kinds of names. The constants are spelled as the scripts pass them.
    enum Kind {
        topics,
        groups,
        nodes,
        transactions,
        subjects,
        links,
        clients,
        trash
    }

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Parameters(
            paramLabel = "topics|groups|nodes|transactions|subjects|links|clients|trash",
            description = "The kind of names to print.")
    private Kind kind = Kind.topics;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        fetchWithTimeout().stream().filter(name -> name.matches(WORD)).sorted().forEach(out::println);
        out.flush();
        return 0;
    }

    /// The client has its own timeouts for connecting and closing. Abandoning a daemon thread avoids waiting for
    /// them.
    private Collection<String> fetchWithTimeout() {
        FutureTask<Collection<String>> names = new FutureTask<>(this::fetch);
        Thread.ofPlatform().daemon().name("names").start(names);
        return AdminResults.find(names, TIMEOUT_MS).orElse(List.of());
    }

    private Collection<String> fetch() {
        return switch (kind) {
            case topics -> ask(admin -> admin.listTopics().names());
            case groups ->
                ask(admin -> admin.listGroups().all()).stream()
                        .map(GroupListing::groupId)
                        .toList();
            case nodes ->
                ask(admin -> admin.describeCluster().nodes()).stream()
                        .map(node -> Integer.toString(node.id()))
                        .toList();
            case transactions ->
                ask(admin -> admin.listTransactions().all()).stream()
                        .map(TransactionListing::transactionalId)
                        .toList();
            case trash -> trashed();
            case subjects -> subjects();
            case links -> links();
            case clients -> clients();
        };
    }

    private <T> T ask(Function<Admin, KafkaFuture<T>> request) {
        try (Admin admin = connection.admin()) {
            return AdminResults.await(request.apply(admin));
        }
    }

    private List<String> links() {
        try (LinkClient links = new LinkClient(connection.clientProperties())) {
            return links.list().stream().map(LinkSummary::name).toList();
        }
    }

    private List<String> clients() {
        try (ExtensionClient cluster = new ExtensionClient(connection.clientProperties())) {
            return cluster.send(ClientQuery.extension(), ClientQuery.ALL).clients().stream()
                    .map(ClientInfo::clientId)
                    .distinct()
                    .toList();
        }
    }

    private Collection<String> trashed() {
        try (ExtensionClient client = new ExtensionClient(connection.clientProperties())) {
            return new TrashClient(client).names();
        }
    }

    private List<String> subjects() {
        try (RegistryConnection registry = new RegistryConnection(connection.clientProperties())) {
            return new RegistryClient(registry::send).subjects(false);
        }
    }
}
