package io.chronik.partitions.coordinator;

import io.chronik.metadata.MetadataVersions;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.MetadataService;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.protocol.Errors;

/// The metadata version that an internal topic needs. The first transactional request raises the cluster to the
/// version for transactions, as clients of earlier releases expect. Only an operator raises it further, because that
/// rules out a rollback (`docs/design/metadata.md`). Any thread.
record RequiredMetadataVersion(MetadataService metadata, short level, String topic) {
    private static final int TIMEOUT_MS = 15_000;

    boolean isInForce() {
        return MetadataVersions.finalized(metadata.image()) >= level;
    }

    /// Fails with COORDINATOR_NOT_AVAILABLE and a sentence that names a node that does not know the level, while
    /// there is one, or the command that an operator has to run.
    CompletableFuture<Void> raise() {
        if (isInForce()) return CompletableFuture.completedFuture(null);
        if (level > MetadataVersions.TRANSACTIONS) {
            return CompletableFuture.failedFuture(new CoordinatorNotAvailableException(
                    MetadataVersions.notFinalized(metadata.image(), level, "The topic " + topic)));
        }
        UpdateFeaturesRequestData request = new UpdateFeaturesRequestData().setTimeoutMs(TIMEOUT_MS);
        request.featureUpdates()
                .add(new FeatureUpdateKey()
                        .setFeature(MetadataVersions.FEATURE)
                        .setMaxVersionLevel(level)
                        .setUpgradeType(UpgradeType.UPGRADE.code()));
        return metadata.submit(ControllerRequests.UPDATE_FEATURES, request).handle((answer, failure) -> {
            if (failure != null) throw unavailable("The request to the controller failed: " + failure.getMessage());
            if (answer.errorCode() != Errors.NONE.code()) throw unavailable(answer.errorMessage());
            return null;
        });
    }

    private CoordinatorNotAvailableException unavailable(String why) {
        return new CoordinatorNotAvailableException(
                topic + " is unavailable until all nodes support metadata version " + level + ". " + why);
    }
}
