package io.chronik.cli.cluster;

import io.chronik.cli.backup.BackupLocation;
import io.chronik.host.config.NodeSettings;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.controller.links.NameList;
import io.chronik.metadata.state.StateKind;
import io.chronik.metadata.tier.StoreClaim;
import io.chronik.objectstore.StoreFailure;
import io.chronik.objectstore.open.ObjectStores;
import io.chronik.protocol.Failure;
import io.chronik.server.recovery.RecoveryRejected;
import io.chronik.server.recovery.StoreSurvey;
import io.chronik.tiers.backup.point.BackupFailure;
import io.chronik.tiers.recovery.NewerCopies;
import io.chronik.tiers.store.NodeStores;
import io.chronik.tiers.store.StoreSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/// How `chronik cluster recover` reaches the cluster's object store.
final class RecoveryStore {
    @Option(
            names = {"-c", "--config"},
            paramLabel = "FILE",
            description = "A node's server.properties file, so that the records in an S3 store are kept.")
    private @Nullable Path config;

    @Option(
            names = {"-s", "--set"},
            paramLabel = "KEY=VALUE",
            description = "A broker setting, such as chronik.storage.url. Can be repeated.")
    private List<String> sets = new ArrayList<>();

    StoreSurvey.Result survey(String clusterId, ClusterImage image, boolean usesBackup) {
        Optional<String> claimed = image.tiers().claim().map(StoreClaim::url);
        if (claimed.isEmpty()) return new StoreSurvey.Result(image, List.of());
        boolean isGiven = config != null || !sets.isEmpty();
        try {
            NodeSettings settings = BackupLocation.settings(config, sets);
            // Without the node's settings, an S3 URL could mean another endpoint.
            Optional<String> url =
                    StoreSettings.url(settings).or(() -> claimed.filter(own -> isGiven || own.startsWith("file:")));
            if (url.isEmpty()) return unread(image, claimed.get(), "its settings are not given");
            try (var stores = new NodeStores(url, any -> ObjectStores.open(any, StoreSettings.options(settings)))) {
                NewerCopies.Found found = NewerCopies.find(stores, clusterId, image, usesBackup);
                return new StoreSurvey.Result(found.image(), warnings(found));
            }
        } catch (StoreFailure | BackupFailure | Failure failure) {
            if (!isGiven) return unread(image, claimed.get(), String.valueOf(failure.getMessage()));
            throw new RecoveryRejected(
                    "nothing was changed, because the object store cannot be read: " + failure.getMessage()
                            + " To recover without it, leave out --config and --set.",
                    failure);
        }
    }

    private static StoreSurvey.Result unread(ClusterImage image, String url, String why) {
        return new StoreSurvey.Result(
                image,
                List.of("The object store " + url + " was not read (" + why
                        + "). Records that the other nodes have uploaded since this metadata was written are lost. To keep them, pass"
                        + " --config with a node's configuration."));
    }

    private static List<String> warnings(NewerCopies.Found found) {
        List<String> names = found.laterTopics();
        List<String> own =
                names.stream().filter(name -> !InternalTopics.contains(name)).toList();
        List<String> warnings = new ArrayList<>();
        if (!own.isEmpty())
            warnings.add("The backup has topics that this metadata lacks: " + NameList.some(own)
                    + ". Restore them afterwards with `chronik topic restore NAME --backup`.");
        if (own.size() < names.size())
            warnings.add("The backup has "
                    + names.stream()
                            .filter(InternalTopics::contains)
                            .map(name -> StateKind.ofTopic(name).text())
                            .distinct()
                            .collect(Collectors.joining(", "))
                    + " of which this metadata has none. Only a restore of the cluster keeps those.");
        if (!found.trimmedTopics().isEmpty())
            warnings.add("The object store no longer has the oldest records of " + NameList.some(found.trimmedTopics())
                    + ", so they count as deleted. If it has lost objects, put them back before you recover.");
        return warnings;
    }
}
