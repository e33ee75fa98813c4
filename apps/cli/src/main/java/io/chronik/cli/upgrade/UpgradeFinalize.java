package io.chronik.cli.upgrade;

import io.chronik.admin.cluster.UpgradeProgress;
import io.chronik.commands.client.ClientCommand;
import io.chronik.commands.output.Confirmation;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.FeatureUpdate;
import org.apache.kafka.clients.admin.UpdateFeaturesOptions;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `chronik cluster upgrade finalize`. Its checks only give better messages: the controller decides, from the
/// versions that the nodes have registered.
@Command(
        name = "finalize",
        description = {
            "Finish an upgrade by raising the metadata version, which enables the new release's features.",
            "This cannot be undone: afterwards, nodes of older releases cannot join. Fails while a node runs an older"
                    + " release or is down. On a terminal, the command asks first."
        },
        footer = {"", "Examples:", "  chronik cluster upgrade finalize --dry-run", "  chronik cluster upgrade finalize"
        })
final class UpgradeFinalize extends ClientCommand {
    private record Result(int previousVersion, int metadataVersion, boolean dryRun, List<String> enables) {}

    @Option(names = "--to", paramLabel = "VERSION", description = "The metadata version (default: the newest).")
    private @Nullable Short version;

    @Option(names = "--dry-run", description = "Check everything and show the result, without changing anything.")
    private boolean dryRun;

    @Option(
            names = "--force",
            description = "Finalize although nodes are down. They must have last run a release that supports the"
                    + " version.")
    private boolean force;

    @Option(
            names = {"-y", "--yes"},
            description = "Do not ask.")
    private boolean yes;

    @Override
    protected int run(Admin admin) {
        UpgradeReader nodes = UpgradeReader.read(admin);
        int present = nodes.progress().finalized();
        int target = version == null ? nodes.newestVersion() : version;
        if (target < present) {
            throw new Failure("the cluster is at metadata version " + present + ", which cannot be lowered");
        }
        if (target > nodes.newestVersion()) {
            throw new Failure("there is no metadata version " + target + "; the newest is " + nodes.newestVersion());
        }
        UpgradeStatus status = nodes.status(target);
        if (target > present) raise(admin, status);
        Result result = new Result(present, target, dryRun, status.enables());
        output.show(result, out -> print(result, out));
        return 0;
    }

    private void raise(Admin admin, UpgradeStatus status) {
        checkNodes(status, force);
        update(admin, status.targetVersion(), true);
        if (dryRun) return;
        if (!yes) {
            String question = "Raise the metadata version from " + status.metadataVersion() + " to "
                    + status.targetVersion() + "? You cannot roll back afterwards.";
            Confirmation.ask(output, question, "the upgrade was not finalized");
        }
        update(admin, status.targetVersion(), false);
    }

    static void checkNodes(UpgradeStatus status, boolean allowsUnknown) {
        if (!status.restartOrder().isEmpty()) {
            throw new Failure("cannot finalize: metadata version " + status.targetVersion()
                    + " is not supported by the release on " + UpgradeProgress.nodes(status.restartOrder())
                    + "; restart each node with the new release first");
        }
        if (!status.unknown().isEmpty() && !allowsUnknown) {
            throw new Failure("cannot finalize: no response from " + UpgradeProgress.nodes(status.unknown())
                    + "; start or decommission each node that is down, or use --force if it last ran the new release");
        }
    }

    private static void update(Admin admin, int version, boolean validateOnly) {
        FeatureUpdate update = new FeatureUpdate((short) version, FeatureUpdate.UpgradeType.UPGRADE);
        UpdateFeaturesOptions options = new UpdateFeaturesOptions().validateOnly(validateOnly);
        AdminResults.await(admin.updateFeatures(Map.of(UpgradeProgress.FEATURE, update), options)
                .all());
    }

    private static void print(Result result, PrintWriter out) {
        if (result.previousVersion == result.metadataVersion) {
            out.println("nothing to finalize: the cluster is at metadata version " + result.metadataVersion);
            return;
        }
        out.println((result.dryRun ? "would raise" : "raised") + " the metadata version from " + result.previousVersion
                + " to " + result.metadataVersion + ", which adds:");
        result.enables.forEach(version -> out.println("  " + version));
    }
}
