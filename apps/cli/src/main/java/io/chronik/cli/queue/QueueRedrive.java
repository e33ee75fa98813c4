package io.chronik.cli.queue;

import io.chronik.admin.redrive.Redrive;
import io.chronik.admin.redrive.RedriveClients;
import io.chronik.admin.redrive.RedriveCounts;
import io.chronik.admin.redrive.RedriveFilter;
import io.chronik.admin.redrive.RedriveRequest;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Fields;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.extension.ExtensionClient;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.errors.RetriableException;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `chronik queue redrive`.
@Command(
        name = "redrive",
        description = {
            "Return dead letters to the share group that failed to process them.",
            "Other groups do not see the records again. Each dead letter is returned once, so run the same command"
                    + " again to resume after an interruption."
        },
        footer = {
            "",
            "Examples:",
            "  chronik queue redrive workers --dry-run",
            "  chronik queue redrive workers --rate 100",
            "  chronik queue redrive workers --topic jobs --since 2h --error rejected",
        })
final class QueueRedrive extends ClientCommand {
    private static final long PATIENCE_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long RETRY_NS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long PROGRESS_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int STEPS_PER_SECOND = 10;

    record Result(
            String group,
            String deadLetterTopic,
            boolean dryRun,
            long redriven,
            long alreadyRedriven,
            long duplicates,
            long filteredOut,
            long unavailable,
            long others) {}

    @Parameters(paramLabel = "GROUP", description = "The share group.")
    private String group = "";

    @Option(
            names = "--dead-letter-topic",
            paramLabel = "TOPIC",
            description = "Where to find the dead letters (default: the group's dead-letter topic).")
    private @Nullable String deadLetterTopic;

    @Mixin
    private final RedriveFilterOptions filterOptions = new RedriveFilterOptions();

    @Option(names = "--rate", paramLabel = "N", description = "Return at most N records per second.")
    private int rate = Integer.MAX_VALUE;

    @Option(
            names = {"-n", "--limit"},
            paramLabel = "N",
            description = "Stop after N records.")
    private long limit = Long.MAX_VALUE;

    @Option(names = "--dry-run", description = "Count what would be returned, and change nothing.")
    private boolean dryRun;

    private RedriveFilter filter = RedriveFilter.ALL;
    private RedriveCounts counts = RedriveCounts.NONE;

    @Override
    protected void checkUsage() {
        try {
            if (rate < 1) throw new Failure("--rate must be at least 1");
            if (limit < 1) throw new Failure("--limit must be at least 1");
            filter = filterOptions.filter(Instant.now());
        } catch (Failure invalid) {
            throw usage(String.valueOf(invalid.getMessage()));
        }
    }

    @Override
    protected int run(Admin admin) {
        String topic = deadLetterTopic != null ? deadLetterTopic : RedriveClients.deadLetterTopicOf(admin, group);
        try (NodeClient nodes = new NodeClient(connection.clientProperties());
                ExtensionClient extensions = new ExtensionClient(connection.clientProperties())) {
            var cluster = new RedriveClients(
                    admin, nodes, asked -> extensions.send(RedriveRequest.extension(), asked), topic);
            var _ = cluster.deadLetterTopic(); // A missing topic is not worth a retry.
            pass(cluster);
        } catch (Failure failure) {
            if (counts.redriven() > 0 && !dryRun)
                output.warn(counts.redriven() + " records were redriven; run the same command again for the rest");
            throw failure;
        }
        Result result = new Result(
                group,
                topic,
                dryRun,
                counts.redriven(),
                counts.alreadyRedriven(),
                counts.duplicates(),
                counts.filteredOut(),
                counts.unavailable(),
                counts.others());
        output.show(result, out -> print(result, out));
        if (counts.unavailable() == 0) return 0;
        output.warn(counts.unavailable() + " dead letters cannot be redriven: their source partition no longer"
                + " exists, they have no copy of a record that has expired, or they are too large to read");
        return 1;
    }

    private void pass(RedriveClients cluster) {
        Redrive redrive = new Redrive(cluster, group, filter, dryRun);
        int perStep = dryRun ? Integer.MAX_VALUE : Math.max(1, rate / STEPS_PER_SECOND);
        long reportedNs = System.nanoTime();
        Optional<Redrive.Cursor> next = Optional.of(Redrive.Cursor.START);
        while (next.isPresent() && counts.redriven() < limit) {
            long startNs = System.nanoTime();
            Redrive.Step step = step(redrive, cluster, next.get(), (int) Math.min(perStep, limit - counts.redriven()));
            counts = counts.plus(step.counts());
            next = step.next();
            if (!dryRun)
                sleepUntil(startNs + TimeUnit.SECONDS.toNanos(step.counts().redriven()) / rate);
            if (!dryRun && System.nanoTime() - reportedNs > PROGRESS_NS) {
                reportedNs = System.nanoTime();
                output.warn(counts.redriven() + " records redriven so far");
            }
        }
    }

    /// Outlasts a failover.
    private static Redrive.Step step(Redrive redrive, RedriveClients cluster, Redrive.Cursor at, int most) {
        long startNs = System.nanoTime();
        while (true) {
            try {
                return redrive.step(at, most);
            } catch (Failure failure) {
                if (!(failure.getCause() instanceof RetriableException) || System.nanoTime() - startNs > PATIENCE_NS)
                    throw failure;
                cluster.refresh();
                sleepUntil(System.nanoTime() + RETRY_NS);
            }
        }
    }

    private static void sleepUntil(long deadlineNs) {
        try {
            TimeUnit.NANOSECONDS.sleep(deadlineNs - System.nanoTime());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new Failure("interrupted", e);
        }
    }

    private static void print(Result result, PrintWriter out) {
        Fields fields = new Fields(out, 19);
        fields.print("GROUP", result.group());
        fields.print("DEAD-LETTER TOPIC", result.deadLetterTopic());
        fields.print(result.dryRun() ? "WOULD REDRIVE" : "REDRIVEN", result.redriven());
        fields.print("ALREADY REDRIVEN", result.alreadyRedriven());
        if (result.duplicates() > 0) fields.print("DUPLICATES", result.duplicates());
        if (result.filteredOut() > 0) fields.print("FILTERED OUT", result.filteredOut());
        if (result.unavailable() > 0) fields.print("UNAVAILABLE", result.unavailable());
        if (result.others() > 0) fields.print("NOT OF THIS GROUP", result.others());
    }
}
