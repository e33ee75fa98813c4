package io.chronik.partitions.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.net.response.ErrorResponses;
import io.chronik.quorum.controller.InMemoryMetadata;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.junit.jupiter.api.Test;

class RequiredMetadataVersionTest {
    @Test
    void theFirstRequestRaisesTheCluster() {
        // Given
        InMemoryMetadata metadata = new InMemoryMetadata();
        RequiredMetadataVersion level = new RequiredMetadataVersion(metadata, MetadataVersions.TRANSACTIONS, "topic");
        assertThat(level.isInForce()).isFalse();

        // When
        level.raise().join();

        // Then
        assertThat(level.isInForce()).isTrue();
        assertThat(MetadataVersions.finalized(metadata.image())).isEqualTo(MetadataVersions.TRANSACTIONS);
    }

    @Test
    void aNodeOfAnOlderReleaseIsNamed() {
        // Given
        InMemoryMetadata metadata = new InMemoryMetadata(ClusterImage.EMPTY, MetadataVersions.Supported.FIRST_ONLY);
        RequiredMetadataVersion level = new RequiredMetadataVersion(metadata, MetadataVersions.TRANSACTIONS, "topic");

        // When
        Throwable refusal = level.raise().exceptionNow();

        // Then
        assertThat(ErrorResponses.causeOf(refusal))
                .isInstanceOf(CoordinatorNotAvailableException.class)
                .hasMessageContaining("Node 1 supports only version 1");
        assertThat(level.isInForce()).isFalse();
    }

    @Test
    void aLaterVersionWaitsForTheOperatorAlthoughAllNodesSupportIt() {
        // Given
        InMemoryMetadata metadata = new InMemoryMetadata();
        var level = new RequiredMetadataVersion(metadata, MetadataVersions.SCHEMA_REGISTRY, "topic");

        // When
        Throwable rejection = level.raise().exceptionNow();

        // Then
        assertThat(rejection).hasMessageContaining("chronik cluster upgrade finalize");
        assertThat(metadata.asked).isEmpty();
    }

    @Test
    void groupsNeedNothing() {
        // Given
        InMemoryMetadata metadata = new InMemoryMetadata(ClusterImage.EMPTY, MetadataVersions.Supported.FIRST_ONLY);

        // When
        new RequiredMetadataVersion(metadata, MetadataVersions.FIRST, "topic")
                .raise()
                .join();

        // Then
        assertThat(metadata.asked).isEmpty();
    }
}
