package io.chronik.cli.cluster;

import io.chronik.commands.client.BaseCommand;
import io.chronik.commands.output.Confirmation;
import io.chronik.commands.output.OneLine;
import io.chronik.commands.output.Output;
import io.chronik.commands.output.Terminal;
import io.chronik.groups.coordinator.StoredOffsets;
import io.chronik.log.disk.LogFailure;
import io.chronik.protocol.Failure;
import io.chronik.queues.state.StoredShareStates;
import io.chronik.server.recovery.ClusterRecovery;
import io.chronik.server.recovery.InternalFormats;
import io.chronik.server.recovery.RecoveryRejected;
import io.chronik.server.recovery.RecoveryReport;
import io.chronik.transactions.coordinator.StoredTransactions;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// `chronik cluster recover`.

@Command(
        name = "recover",
        description = {
            "Make a working cluster from the nodes that survive a lost majority.",
            "Stop the surviving nodes first, and pass all their data directories to one run. The other nodes are"
                    + " removed, and can return only with empty data directories.",
            "Records that only the lost nodes had are lost for good, unless they are in the object store."
                    + " Use --dry-run to see what survives."
        },
        footer = {
            "",
            "Examples:",
            "  chronik cluster recover --data-dir /var/lib/chronik --dry-run",
            "  chronik cluster recover --data-dir /var/lib/chronik --config /etc/chronik/server.properties",
            "  chronik cluster recover --data-dir /mnt/node-1 --data-dir /mnt/node-4 --yes -o json",
        })
final class RecoverCommand extends BaseCommand {

    /// `report` is empty if the run only completes an interrupted one.
    record Result(boolean dryRun, Optional<RecoveryReport> report, List<String> backups) {}

    @Mixin
    private final Output output = new Output();

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "The data directory of a surviving node. Required; repeat it for each survivor.")
    private List<Path> directories = List.of();

    @Option(names = "--dry-run", description = "Report what survives and what may be lost, without changing anything.")
    private boolean dryRun;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask for confirmation. Required without a terminal.")
    private boolean yes;

    @Option(
            names = "--max-replication-factor",
            paramLabel = "N",
            description =
                    "For a cluster that stays smaller: topics regain at most N replicas (default: as many as they had).")
    private int maxReplicationFactor = Integer.MAX_VALUE;

    @Option(names = "--skip-probe", description = "Do not check at their addresses that the other nodes are down.")
    private boolean skipProbe;

    @Option(
            names = "--skip-backup",
            description = "Keep the surviving logs even where the backup has more. Use it if the backup is lost.")
    private boolean skipBackup;

    @Mixin
    private final RecoveryStore store = new RecoveryStore();

    @Override
    public Integer call() {
        if (directories.isEmpty()) throw usage("missing --data-dir; pass the data directory of each surviving node");
        if (maxReplicationFactor < 1) throw usage("--max-replication-factor must be at least 1");
        var request = new ClusterRecovery.Request(
                directories, dryRun, !skipProbe, !skipBackup, maxReplicationFactor, System.currentTimeMillis());
        var formats = new InternalFormats(new StoredOffsets(), new StoredTransactions(), new StoredShareStates());
        try (ClusterRecovery recovery = ClusterRecovery.prepare(
                request, formats, (clusterId, image) -> store.survey(clusterId, image, !skipBackup))) {
            if (!output.isJson()) RecoveryText.print(recovery.report(), output.out());
            else if (!dryRun && !yes) RecoveryText.print(recovery.report(), output.err());
            if (!dryRun) apply(recovery);
            List<String> backups = dryRun
                    ? List.of()
                    : recovery.backups().stream().map(Path::toString).toList();
            output.show(new Result(dryRun, recovery.report(), backups), out -> printOutcome(backups, out));
            return 0;
        } catch (RecoveryRejected rejected) {
            throw new Failure(String.valueOf(rejected.getMessage()), rejected);
        }
    }

    private void apply(ClusterRecovery recovery) {
        if (!yes) confirm();
        try {
            recovery.apply(() -> {});
        } catch (IOException | UncheckedIOException | LogFailure e) {
            throw new Failure(
                    "the recovery did not complete: " + e + "; fix the cause and run the same command again", e);
        }
    }

    private void confirm() {
        if (!Terminal.isInputTyped())
            throw new Failure("nothing was changed; pass --yes to recover without a terminal");
        Confirmation.ask(output, "\nThe lost nodes can never return with their data. Recover?", "nothing was changed");
    }

    private void printOutcome(List<String> backups, PrintWriter out) {
        out.println();
        if (dryRun) {
            out.println("Dry run: nothing was changed.");
            return;
        }
        backups.forEach(backup -> out.println("The former metadata is kept in " + OneLine.of(backup)));
        out.println(
                "Recovered. Start each surviving node as before, then start the other nodes with empty data directories.");
    }
}
