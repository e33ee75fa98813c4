package io.chronik.groups.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.message.OffsetCommitRequestData;
import org.apache.kafka.common.message.TxnOffsetCommitRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OversizedCommitsTest {
    private static final String METADATA = "m".repeat(4_000);

    @Test
    void aBatchThatIsFarTooLargeIsNotBuilt() {
        var topic = new OffsetCommitRequestData.OffsetCommitRequestTopic()
                .setName("t")
                .setPartitions(Collections.nCopies(1_000, new OffsetCommitRequestData.OffsetCommitRequestPartition()));
        var request =
                new OffsetCommitRequestData().setGroupId("g".repeat(30_000)).setTopics(List.of(topic));
        try (GroupNode node = new GroupNode().started()) {
            assertThat(node.groups.commitOffsets(GroupNode.context(ApiKeys.OFFSET_COMMIT), request))
                    .isCompletedExceptionally();
        }
    }

    @ParameterizedTest
    @CsvSource({"200, NONE", "300, INVALID_COMMIT_OFFSET_SIZE"})
    void aCommitMustFitOneBatch(int partitionCount, Errors expected) {
        // Given
        var plain = new OffsetCommitRequestData.OffsetCommitRequestTopic().setName("t");
        var transactional = new TxnOffsetCommitRequestData.TxnOffsetCommitRequestTopic().setName("t");
        for (int i = 0; i < partitionCount; i++) {
            plain.partitions()
                    .add(new OffsetCommitRequestData.OffsetCommitRequestPartition()
                            .setPartitionIndex(i)
                            .setCommittedMetadata(METADATA));
            transactional
                    .partitions()
                    .add(new TxnOffsetCommitRequestData.TxnOffsetCommitRequestPartition()
                            .setPartitionIndex(i)
                            .setCommittedMetadata(METADATA));
        }
        try (GroupNode node = new GroupNode().started()) {
            // When
            var first = GroupNode.await(node.groups.commitOffsets(
                    GroupNode.context(ApiKeys.OFFSET_COMMIT),
                    new OffsetCommitRequestData().setGroupId("g").setTopics(List.of(plain))));
            var second = GroupNode.await(node.groups.commitTransactionalOffsets(
                    GroupNode.context(ApiKeys.TXN_OFFSET_COMMIT),
                    new TxnOffsetCommitRequestData()
                            .setGroupId("g")
                            .setTransactionalId("x")
                            .setProducerId(1)
                            .setTopics(List.of(transactional))));

            // Then
            assertThat(first.topics().getFirst().partitions())
                    .allMatch(offset -> offset.errorCode() == expected.code());
            assertThat(second.topics().getFirst().partitions())
                    .allMatch(offset -> offset.errorCode() == expected.code());
        }
    }
}
