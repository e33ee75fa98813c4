package io.chronik.metadata.controller.nodes;

import static java.util.Objects.requireNonNull;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.balancing.BalancingTriggers;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData.UpdatableFeatureResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/// UpdateFeatures: changes the cluster's finalized feature levels. A request's updates are applied all or nothing.
public final class FeatureUpdates {
    /// The levels that this release supports, and the default level.
    public record Range(short min, short max, short defaultLevel) {}

    /// At level 2, producers skip AddPartitionsToTxn, and their epoch increases with each transaction (KIP-890).
    public static final String TRANSACTIONS = "transaction.version";

    /// Level 1 enables share groups (KIP-932), and level 2 their dead-letter topics (KIP-1191).
    public static final String SHARE_GROUPS = "share.version";

    /// Level 1 enables streams groups (KIP-1071).
    public static final String STREAMS_GROUPS = "streams.version";

    /// metadata.version and kraft.version report the levels of Kafka 4.4, for tools that display them. Chronik's
    /// metadata format has its own feature; see [MetadataVersions].
    public static final Map<String, Range> SUPPORTED = Map.of(
            MetadataVersions.FEATURE,
            range(MetadataVersions.OF_THIS_RELEASE),
            "group.version",
            new Range((short) 0, (short) 1, (short) 1),
            "kraft.version",
            new Range((short) 0, (short) 1, (short) 1),
            "metadata.version",
            new Range((short) 7, (short) 33, (short) 33),
            SHARE_GROUPS,
            new Range((short) 0, (short) 2, (short) 2),
            STREAMS_GROUPS,
            new Range((short) 0, (short) 1, (short) 1),
            TRANSACTIONS,
            new Range((short) 0, (short) 2, (short) 2));

    private FeatureUpdates() {}

    private static Range range(MetadataVersions versions) {
        return new Range(versions.supported().oldest(), versions.supported().newest(), MetadataVersions.FIRST);
    }

    /// The finalized level of `feature`.
    public static short level(ClusterImage image, String feature) {
        if (awaitsFinalization(image, feature)) return 0;
        Range range = SUPPORTED.get(feature);
        Short set = image.features().get(feature);
        if (set != null) return set;
        return range == null ? 0 : range.defaultLevel();
    }

    /// @param subject of the error message, such as "A share group"
    /// @throws UnsupportedVersionException if `feature` is at level 0, with the command that enables it
    public static void requireEnabled(ClusterImage image, String feature, String subject) {
        if (level(image, feature) > 0) return;
        MetadataVersions.require(image, MetadataVersions.QUEUES, subject);
        throw new UnsupportedVersionException(subject + " needs the feature " + feature + ", which is at level 0. Run"
                + " `kafka-features upgrade --feature " + feature + "="
                + requireNonNull(SUPPORTED.get(feature)).max() + "`.");
    }

    private static boolean awaitsFinalization(ClusterImage image, String feature) {
        return (feature.equals(SHARE_GROUPS) || feature.equals(STREAMS_GROUPS))
                && MetadataVersions.finalized(image) < MetadataVersions.QUEUES;
    }

    /// Scripts for Kafka 4.1 enable share groups by an upgrade to level 1. At a higher level it changes nothing.
    private static boolean enablesSharesAgain(FeatureUpdateKey update, ClusterImage image) {
        return update.feature().equals(SHARE_GROUPS)
                && update.upgradeType() == UpgradeType.UPGRADE.code()
                && update.maxVersionLevel() == 1
                && level(image, SHARE_GROUPS) > 1;
    }

    /// `versions` are the metadata versions that this node can write.
    public static Decision<UpdateFeaturesResponseData> decide(
            UpdateFeaturesRequestData request, ClusterImage image, MetadataVersions versions) {
        UpdateFeaturesResponseData response = new UpdateFeaturesResponseData().setErrorMessage(null);
        List<Command> commands = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        ApiError first = ApiError.NONE;
        for (FeatureUpdateKey update : request.featureUpdates()) {
            boolean redundant = enablesSharesAgain(update, image);
            ApiError error = redundant ? ApiError.NONE : check(update, image, versions);
            if (error.isSuccess() && !seen.add(update.feature()))
                error = new ApiError(Errors.INVALID_REQUEST, "Duplicate feature.");
            if (error.isFailure() && first.isSuccess()) first = error;
            response.results()
                    .add(new UpdatableFeatureResult()
                            .setFeature(update.feature())
                            .setErrorCode(error.error().code())
                            .setErrorMessage(error.message()));
            if (error.isSuccess() && !redundant && update.maxVersionLevel() != level(image, update.feature())) {
                commands.add(new Command.SetFeature(update.feature(), update.maxVersionLevel()));
                if (update.feature().equals(MetadataVersions.FEATURE)) {
                    commands.addAll(BalancingTriggers.onUpgrade(image, update.maxVersionLevel()));
                }
            }
        }
        if (first.isFailure()) {
            response.setErrorCode(first.error().code())
                    .setErrorMessage("No feature was changed, because one update is invalid: " + first.message());
            commands.clear();
        }
        return new Decision<>(request.validateOnly() ? List.of() : commands, response);
    }

    private static ApiError check(FeatureUpdateKey update, ClusterImage image, MetadataVersions versions) {
        boolean ofMetadata = update.feature().equals(MetadataVersions.FEATURE);
        Range range = ofMetadata ? range(versions) : SUPPORTED.get(update.feature());
        short level = update.maxVersionLevel();
        if (range == null) {
            return invalid("Feature " + update.feature() + " is not supported.");
        }
        if (level < range.min() || level > range.max()) {
            return invalid("Level " + level + " of feature " + update.feature() + " is not within [" + range.min()
                    + ", " + range.max() + "].");
        }
        if (level > 0 && awaitsFinalization(image, update.feature())) {
            return invalid(
                    MetadataVersions.notFinalized(image, MetadataVersions.QUEUES, "Feature " + update.feature()));
        }
        UpgradeType type = UpgradeType.fromCode(update.upgradeType());
        short present = level(image, update.feature());
        if (type == UpgradeType.UNKNOWN) {
            return invalid("Unknown upgrade type " + update.upgradeType() + ".");
        }
        if (level < present && type == UpgradeType.UPGRADE) {
            return invalid("Feature " + update.feature() + " is at level " + present
                    + "; lowering it requires the upgrade type SAFE_DOWNGRADE or UNSAFE_DOWNGRADE.");
        }
        if (level > present && type != UpgradeType.UPGRADE) {
            return invalid(
                    "Feature " + update.feature() + " is at level " + present + "; a downgrade cannot raise it.");
        }
        return ofMetadata ? checkNodes(level, present, image) : ApiError.NONE;
    }

    /// Every registered node must support the metadata version, even a fenced one. It can never be lowered, because
    /// the commands written at it stay in the log.
    private static ApiError checkNodes(short level, short present, ClusterImage image) {
        if (level < present) {
            return invalid(
                    "Feature " + MetadataVersions.FEATURE + " is at level " + present + " and cannot be downgraded.");
        }
        if (MetadataVersions.isUndecided(image)) return invalid("No node has registered yet.");
        for (NodeImage node : new TreeMap<>(image.nodes()).values()) {
            if (!node.metadataVersions().contains(level)) {
                return invalid("Node " + node.id() + " supports only " + node.metadataVersions() + " of feature "
                        + MetadataVersions.FEATURE + ".");
            }
        }
        return ApiError.NONE;
    }

    private static ApiError invalid(String why) {
        return new ApiError(Errors.INVALID_UPDATE_VERSION, why);
    }
}
