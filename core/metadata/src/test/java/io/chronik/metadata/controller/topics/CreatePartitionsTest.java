package io.chronik.metadata.controller.topics;

import static io.chronik.metadata.controller.Images.applied;
import static io.chronik.metadata.controller.Images.nodes;
import static io.chronik.metadata.controller.Images.withTopic;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.Images;
import io.chronik.metadata.controller.trash.MissedMarkers;
import java.util.List;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CreatePartitionsTest {
    private final ClusterImage image = withTopic(nodes(3), "orders", 2, 2);

    @Test
    void aTopicGrowsAndKeepsWhatItHas() {
        // When
        ClusterImage after = applied(
                image,
                CreatePartitions.decide(
                        request(topic("orders", 5)), image, PartitionMutationQuota.NONE, Images.SETTINGS));

        // Then
        assertThat(after.topic("orders").orElseThrow().partitions())
                .hasSize(5)
                .startsWith(
                        image.topic("orders").orElseThrow().partitions().get(0),
                        image.topic("orders").orElseThrow().partitions().get(1))
                .allSatisfy(partition -> assertThat(partition.replicas()).hasSize(2));
    }

    @Test
    void aPartitionOfAnUndeletedTopicStartsBeyondTheEpochsOfTheDeletion() {
        // Given
        Uuid id = image.topic("orders").orElseThrow().id();
        ClusterImage undeleted = image.apply(new TrashCommand.AddTopicDeletion(id, id, "orders", 0, 7));

        // When
        ClusterImage after = applied(
                undeleted,
                CreatePartitions.decide(
                        request(topic("orders", 3)), undeleted, PartitionMutationQuota.NONE, Images.SETTINGS));

        // Then
        int leaderEpoch = after.topic(id).orElseThrow().partitions().get(2).leaderEpoch();
        assertThat(MissedMarkers.interruptedBy(after.trash().deletionsOf(id), leaderEpoch))
                .isEmpty();
    }

    @Test
    void validateOnlyChangesNothing() {
        // When
        Decision<CreatePartitionsResponseData> decision = CreatePartitions.decide(
                request(topic("orders", 5)).setValidateOnly(true), image, PartitionMutationQuota.NONE, Images.SETTINGS);

        // Then
        assertThat(error(decision)).isEqualTo(Errors.NONE);
        assertThat(decision.commands()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "orders,2,INVALID_PARTITIONS",
        "orders,1,INVALID_PARTITIONS",
        "orders,-1,INVALID_PARTITIONS",
        "nobody,3,UNKNOWN_TOPIC_OR_PARTITION"
    })
    void otherCountsAreRefused(String name, int count, Errors expected) {
        // When
        Decision<CreatePartitionsResponseData> decision = CreatePartitions.decide(
                request(topic(name, count)), image, PartitionMutationQuota.NONE, Images.SETTINGS);

        // Then
        assertThat(error(decision)).isEqualTo(expected);
        assertThat(decision.commands()).isEmpty();
    }

    @Test
    void aRequestBringsTenThousandPartitionsAndNotOneMore() {
        // Given
        CreatePartitionsRequestData most = request(topic("orders", 2 + CreateTopics.MAX_PARTITIONS_PER_REQUEST));
        CreatePartitionsRequestData more = request(topic("orders", 3 + CreateTopics.MAX_PARTITIONS_PER_REQUEST));

        // When
        Errors taken = error(CreatePartitions.decide(most, image, PartitionMutationQuota.NONE, Images.SETTINGS));

        // Then
        assertThat(taken).isEqualTo(Errors.NONE);
        assertThatThrownBy(() -> CreatePartitions.decide(more, image, PartitionMutationQuota.NONE, Images.SETTINGS))
                .isInstanceOf(PolicyViolationException.class);
    }

    /// A group, or a transactional id, is found by its hash and the number of partitions.
    @ParameterizedTest
    @ValueSource(strings = {"__consumer_offsets", "__transaction_state"})
    void theTopicsOfCoordinatorsKeepTheirPartitions(String name) {
        // Given
        ClusterImage coordinated = withTopic(nodes(1), name, 50, 1);

        // When
        Decision<CreatePartitionsResponseData> decision = CreatePartitions.decide(
                request(topic(name, 51)), coordinated, PartitionMutationQuota.NONE, Images.SETTINGS);

        // Then
        assertThat(error(decision)).isEqualTo(Errors.INVALID_PARTITIONS);
    }

    @Test
    void assignmentsAreTakenOrRefused() {
        // When
        Decision<CreatePartitionsResponseData> taken = CreatePartitions.decide(
                request(assigned(topic("orders", 3), List.of(3, 1))),
                image,
                PartitionMutationQuota.NONE,
                Images.SETTINGS);
        Decision<CreatePartitionsResponseData> tooFew = CreatePartitions.decide(
                request(assigned(topic("orders", 4), List.of(3, 1))),
                image,
                PartitionMutationQuota.NONE,
                Images.SETTINGS);
        Decision<CreatePartitionsResponseData> uneven = CreatePartitions.decide(
                request(assigned(topic("orders", 3), List.of(3))), image, PartitionMutationQuota.NONE, Images.SETTINGS);

        // Then
        assertThat(applied(image, taken)
                        .topic("orders")
                        .orElseThrow()
                        .partitions()
                        .get(2)
                        .replicas())
                .containsExactly(3, 1);
        assertThat(error(tooFew)).isEqualTo(Errors.INVALID_REPLICA_ASSIGNMENT);
        assertThat(error(uneven)).isEqualTo(Errors.INVALID_REPLICA_ASSIGNMENT);
    }

    private static CreatePartitionsRequestData request(CreatePartitionsTopic topic) {
        CreatePartitionsRequestData request = new CreatePartitionsRequestData();
        request.topics().mustAdd(topic);
        return request;
    }

    private static CreatePartitionsTopic topic(String name, int count) {
        return new CreatePartitionsTopic().setName(name).setCount(count).setAssignments(null);
    }

    private static CreatePartitionsTopic assigned(CreatePartitionsTopic topic, List<Integer> replicas) {
        return topic.setAssignments(List.of(new CreatePartitionsAssignment().setBrokerIds(replicas)));
    }

    private static Errors error(Decision<CreatePartitionsResponseData> decision) {
        return Errors.forCode(decision.reply().results().getFirst().errorCode());
    }
}
