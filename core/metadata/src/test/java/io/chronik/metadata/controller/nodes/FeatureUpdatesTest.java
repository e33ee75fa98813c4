package io.chronik.metadata.controller.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.Images;
import org.apache.kafka.clients.admin.FeatureUpdate.UpgradeType;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData.FeatureUpdateKey;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FeatureUpdatesTest {
    private static final ClusterImage AT_FIRST =
            ClusterImage.EMPTY.apply(new Command.SetFeature(MetadataVersions.FEATURE, MetadataVersions.FIRST));

    @ParameterizedTest
    @CsvSource({
        "group.version, 1, UPGRADE, NONE, 1",
        "group.version, 0, SAFE_DOWNGRADE, NONE, 0",
        "group.version, 0, UNSAFE_DOWNGRADE, NONE, 0",
        "group.version, 0, UPGRADE, INVALID_UPDATE_VERSION, 1",
        "group.version, 2, UPGRADE, INVALID_UPDATE_VERSION, 1",
        "group.version, -1, SAFE_DOWNGRADE, INVALID_UPDATE_VERSION, 1",
        "metadata.version, 33, UPGRADE, NONE, 33",
        "metadata.version, 34, UPGRADE, INVALID_UPDATE_VERSION, 33",
        "metadata.version, 6, SAFE_DOWNGRADE, INVALID_UPDATE_VERSION, 33",
        "group.version, 1, UNKNOWN, INVALID_UPDATE_VERSION, 1",
        "chronik.metadata.version, 1, UPGRADE, NONE, 1",
        "chronik.metadata.version, 2, UPGRADE, NONE, 2",
        "chronik.metadata.version, 3, UPGRADE, NONE, 3",
        "chronik.metadata.version, 4, UPGRADE, NONE, 4",
        "chronik.metadata.version, 5, UPGRADE, NONE, 5",
        "chronik.metadata.version, 7, UPGRADE, NONE, 7",
        "chronik.metadata.version, 10, UPGRADE, NONE, 10",
        "chronik.metadata.version, 11, UPGRADE, INVALID_UPDATE_VERSION, 1",
        "chronik.metadata.version, 0, UNSAFE_DOWNGRADE, INVALID_UPDATE_VERSION, 1",
        "moon.version, 1, UPGRADE, INVALID_UPDATE_VERSION, 0",
    })
    void everyUpdateHasItsAnswer(String feature, short level, UpgradeType type, Errors expected, short after) {
        // When
        Decision<UpdateFeaturesResponseData> decision =
                FeatureUpdates.decide(request(feature, level, type), AT_FIRST, MetadataVersions.OF_THIS_RELEASE);

        // Then
        assertThat(Errors.forCode(decision.reply().errorCode())).isEqualTo(expected);
        assertThat(Errors.forCode(decision.reply().results().find(feature).errorCode()))
                .isEqualTo(expected);
        assertThat(FeatureUpdates.level(Images.applied(AT_FIRST, decision), feature))
                .isEqualTo(after);
    }

    @ParameterizedTest
    @CsvSource({
        "5, 1, UPGRADE, INVALID_UPDATE_VERSION, 0",
        "6, 1, UPGRADE, NONE, 2",
        "6, 2, UPGRADE, NONE, 2",
        "6, 1, SAFE_DOWNGRADE, NONE, 1",
        "6, 0, SAFE_DOWNGRADE, NONE, 0"
    })
    void shareGroupsComeWithTheirMetadataVersion(
            short metadataVersion, short level, UpgradeType type, Errors error, short levelAfter) {
        ClusterImage image =
                ClusterImage.EMPTY.apply(new Command.SetFeature(MetadataVersions.FEATURE, metadataVersion));

        var decision = FeatureUpdates.decide(
                request(FeatureUpdates.SHARE_GROUPS, level, type), image, MetadataVersions.OF_THIS_RELEASE);
        for (Command command : decision.commands()) image = image.apply(command);

        assertThat(decision.reply().errorCode()).isEqualTo(error.code());
        assertThat(FeatureUpdates.level(image, FeatureUpdates.SHARE_GROUPS)).isEqualTo(levelAfter);
    }

    @Test
    void finalizingAnUpgradeSwitchesAutomaticMovesOff() {
        var request = request(MetadataVersions.FEATURE, MetadataVersions.OPERATIONS, UpgradeType.UPGRADE);

        var decision = FeatureUpdates.decide(request, AT_FIRST, MetadataVersions.OF_THIS_RELEASE);

        assertThat(Images.applied(AT_FIRST, decision).configOf(ClusterImage.ALL_NODES))
                .containsEntry("chronik.balancer.enable", "false");
    }

    @Test
    void aRequestBeforeTheFirstRegistrationDoesNotChooseTheVersionOfANewCluster() {
        var request = request(MetadataVersions.FEATURE, MetadataVersions.TRANSACTIONS, UpgradeType.UPGRADE);

        var decision = FeatureUpdates.decide(request, ClusterImage.EMPTY, MetadataVersions.OF_THIS_RELEASE);

        assertThat(decision.commands()).isEmpty();
        assertThat(decision.reply().errorMessage()).contains("No node has registered yet");
    }

    @Test
    void oneThatIsRefusedStopsAll() {
        // Given
        UpdateFeaturesRequestData request = request("group.version", (short) 0, UpgradeType.SAFE_DOWNGRADE);
        request.featureUpdates()
                .add(new FeatureUpdateKey().setFeature("moon.version").setMaxVersionLevel((short) 1));

        // When
        Decision<UpdateFeaturesResponseData> decision =
                FeatureUpdates.decide(request, ClusterImage.EMPTY, MetadataVersions.OF_THIS_RELEASE);

        // Then
        assertThat(decision.commands()).isEmpty();
        assertThat(decision.reply().errorMessage()).contains("moon.version");
    }

    @Test
    void validateOnlyChangesNothing() {
        // When
        Decision<UpdateFeaturesResponseData> decision = FeatureUpdates.decide(
                request("group.version", (short) 0, UpgradeType.SAFE_DOWNGRADE).setValidateOnly(true),
                ClusterImage.EMPTY,
                MetadataVersions.OF_THIS_RELEASE);

        // Then
        assertThat(decision.commands()).isEmpty();
        assertThat(decision.reply().errorCode()).isZero();
    }

    private static UpdateFeaturesRequestData request(String feature, short level, UpgradeType type) {
        UpdateFeaturesRequestData request = new UpdateFeaturesRequestData();
        request.featureUpdates()
                .add(new FeatureUpdateKey()
                        .setFeature(feature)
                        .setMaxVersionLevel(level)
                        .setUpgradeType(type.code()));
        return request;
    }
}
