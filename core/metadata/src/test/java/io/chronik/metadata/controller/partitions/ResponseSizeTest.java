package io.chronik.metadata.controller.partitions;

import static io.chronik.metadata.controller.Images.nodes;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.memory.MemoryLimits;
import java.util.List;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.MessageUtil;
import org.junit.jupiter.api.Test;

/// A partition takes four bytes of a request. Its answer has more, but never the topic's name again.
class ResponseSizeTest {
    private static final int PARTITIONS = 1_000;
    private static final String LONG_NAME = "x".repeat(Short.MAX_VALUE);

    private static int sizeBytes(ApiMessage answer, int version) {
        return MessageUtil.toByteBufferAccessor(answer, (short) version)
                .buffer()
                .remaining();
    }

    @Test
    void anElectionOfUnknownPartitions() {
        ElectLeadersRequestData request = new ElectLeadersRequestData();
        request.topicPartitions()
                .add(new TopicPartitions()
                        .setTopic(LONG_NAME)
                        .setPartitions(IntStream.range(0, PARTITIONS).boxed().toList()));
        var answer = ElectLeaders.decide(request, nodes(1), new LogEnds()).reply();
        assertThat(sizeBytes(answer, 2)).isLessThan(LONG_NAME.length() + 100 * PARTITIONS);
    }

    @Test
    void aMoveOfUnknownPartitions() {
        List<ReassignablePartition> partitions = IntStream.range(0, PARTITIONS)
                .mapToObj(index -> new ReassignablePartition().setPartitionIndex(index))
                .toList();
        AlterPartitionReassignmentsRequestData request = new AlterPartitionReassignmentsRequestData()
                .setTopics(List.of(new ReassignableTopic().setName(LONG_NAME).setPartitions(partitions)));
        var answer =
                AlterReassignments.decide(request, nodes(1), MemoryLimits.NONE).reply();
        assertThat(sizeBytes(answer, 1)).isLessThan(LONG_NAME.length() + 100 * PARTITIONS);
    }
}
