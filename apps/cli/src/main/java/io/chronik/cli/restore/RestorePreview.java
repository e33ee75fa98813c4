package io.chronik.cli.restore;

import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.NodeSettings;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.StoreMeter;
import io.chronik.protocol.Failure;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.node.NodeTiers;
import io.chronik.tiers.restore.RestoreReports;
import io.chronik.tiers.restore.RestoreSettings;
import io.chronik.tiers.store.NodeStores;
import java.io.PrintWriter;

/// `chronik start --restore URL --dry-run`.
public final class RestorePreview {
    private RestorePreview() {}

    public static int print(NodeConfig config, PrintWriter out) {
        NodeSettings settings = config.settings();
        if (settings.set().getOrDefault(RestoreSettings.URL, "").isBlank())
            throw new Failure("--dry-run needs --restore");
        try (NodeStores stores = NodeTiers.openStores(settings, new StoreMeter())) {
            ReportText.print(RestoreReports.preview(config, stores, System.currentTimeMillis()), out);
        } catch (StoreFailure | BackupFailure e) {
            throw new Failure("cannot restore the backup: " + e.getMessage(), e);
        }
        out.println("\nDry run: nothing was changed.");
        out.flush();
        return 0;
    }
}
