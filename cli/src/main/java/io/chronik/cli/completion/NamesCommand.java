package io.chronik.cli.completion;

import io.chronik.cli.client.ConnectionOptions;
import io.chronik.cli.output.HelpOption;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.TransactionListing;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/// `chronik completion names topics`: what the scripts ask while somebody waits for the next word. A name per line, or
/// nothing: no word of what went wrong, and soon.
@Command(
        name = "names",
        hidden = true,
        description = "Print names from the cluster, for the completion scripts.",
        footer = {"", "Examples:", "  chronik completion names topics"})
final class NamesCommand implements Callable<Integer> {
    private static final long PATIENCE_MS = 1_500;
    /// Others would not be one word on a command line, or not stay in their line.
    private static final String WORD = "[^\\s\\p{C}]+";

    /// What has names.
    enum Kind {
        topics,
        groups,
        nodes,
        transactions
    }

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Mixin
    private final ConnectionOptions connection = new ConnectionOptions();

    @Mixin
    @SuppressWarnings("unused") // read by picocli
    private final HelpOption help = new HelpOption();

    @Parameters(paramLabel = "topics|groups|nodes|transactions", description = "The kind of names to print.")
    private Kind kind = Kind.topics;

    @Override
    public Integer call() {
        PrintWriter out = spec.commandLine().getOut();
        inTime().stream().filter(name -> name.matches(WORD)).sorted().forEach(out::println);
        out.flush();
        return 0;
    }

    /// The client has time-outs of its own, for connecting and for closing too: a thread that is left alone has none.
    private Collection<String> inTime() {
        FutureTask<Collection<String>> names = new FutureTask<>(this::ask);
        Thread.ofPlatform().daemon().name("names").start(names);
        try {
            return names.get(PATIENCE_MS, TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return List.of();
        }
    }

    private Collection<String> ask() throws ExecutionException, InterruptedException {
        try (Admin admin = connection.admin()) {
            return switch (kind) {
                case topics -> admin.listTopics().names().get();
                case groups ->
                    admin.listGroups().all().get().stream()
                            .map(GroupListing::groupId)
                            .toList();
                case nodes ->
                    admin.describeCluster().nodes().get().stream()
                            .map(node -> Integer.toString(node.id()))
                            .toList();
                case transactions ->
                    admin.listTransactions().all().get().stream()
                            .map(TransactionListing::transactionalId)
                            .toList();
            };
        }
    }
}
