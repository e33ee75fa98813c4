package io.chronik.groups.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import org.apache.kafka.coordinator.group.GroupMetadataManager;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// The contract of [CoordinatorInternals] with Kafka. The types include their arguments, which no cast checks.
class CoordinatorInternalsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "GroupCoordinatorService | runtime | CoordinatorRuntime<GroupCoordinatorShard, CoordinatorRecord>",
                "GroupCoordinatorShard | groupMetadataManager | GroupMetadataManager",
                "GroupMetadataManager | shareGroupStatePartitionMetadata"
                        + " | TimelineHashMap<String, ShareGroup$ShareGroupStatePartitionMetadataInfo>",
                "GroupCoordinatorShard | offsetMetadataManager | OffsetMetadataManager",
                "OffsetMetadataManager | offsets | OffsetMetadataManager$Offsets",
                "OffsetMetadataManager | pendingTransactionalOffsets | TimelineHashMap<Long, OffsetMetadataManager$Offsets>",
                "OffsetMetadataManager$Offsets | offsetsByGroup"
                        + " | TimelineHashMap<String, TimelineHashMap<String, TimelineHashMap<Integer, OffsetAndMetadata>>>"
            })
    void theLibraryHasTheField(String owner, String name, String type) throws ReflectiveOperationException {
        var field = Class.forName("org.apache.kafka.coordinator.group." + owner).getDeclaredField(name);

        assertThat(field.getGenericType().getTypeName().replaceAll("[a-z]+\\.", ""))
                .isEqualTo(type);
    }

    @ParameterizedTest
    @EnumSource
    void theLibraryCanStartASessionTimeout(FailedLeaves protocol) throws ReflectiveOperationException {
        var method = GroupMetadataManager.class.getDeclaredMethod(protocol.method, String.class, String.class);

        assertThat(method.getReturnType()).isEqualTo(void.class);
    }
}
