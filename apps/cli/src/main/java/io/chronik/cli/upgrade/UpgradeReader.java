package io.chronik.cli.upgrade;

import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.UpgradeProgress;
import io.chronik.commands.output.BuildVersion;
import io.chronik.metadata.MetadataVersions;
import io.chronik.protocol.Failure;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;

/// What the nodes report about their releases.
record UpgradeReader(ClusterNodes members, UpgradeProgress progress, Map<Integer, String> releases) {
    private static final int TIMEOUT_MS = 5_000;

    static UpgradeReader read(Admin admin) {
        ClusterNodes members = ClusterNodes.of(admin);
        UpgradeProgress progress = UpgradeProgress.of(admin, members, TIMEOUT_MS);
        if (progress.supported().isEmpty()) {
            throw new Failure("no node reports a metadata version (" + UpgradeProgress.FEATURE
                    + "); check that this is a Chronik cluster, and that its nodes are reachable");
        }
        return new UpgradeReader(
                members,
                progress,
                BrokerSettings.releases(admin, progress.supported().keySet(), TIMEOUT_MS));
    }

    /// The newest version of this command's release or of any node's. So the new release's command shows nodes that
    /// all run the old one as behind.
    int newestVersion() {
        return Math.max(
                progress.newest(), MetadataVersions.OF_THIS_RELEASE.supported().newest());
    }

    UpgradeStatus status() {
        return status(newestVersion());
    }

    UpgradeStatus status(int targetVersion) {
        return UpgradeStatus.of(members, progress, releases, BuildVersion.text(), targetVersion);
    }
}
