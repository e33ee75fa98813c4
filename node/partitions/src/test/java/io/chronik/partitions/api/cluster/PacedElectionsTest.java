package io.chronik.partitions.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.quorum.controller.InMemoryMetadata;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersRequestData.TopicPartitions;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PacedElectionsTest {
    private static final int COUNT = 700;

    private final VirtualTime time = new VirtualTime();
    private final InMemoryMetadata metadata = new InMemoryMetadata();
    private final PacedElections elections = new PacedElections(metadata, time.lane());

    @BeforeEach
    void twoTopicsAreLedByTheirSecondReplica() {
        var state = new PartitionImage(List.of(1, 2), List.of(1, 2), 2, 0, 0);
        for (String name : List.of("a", "b"))
            metadata.apply(new Command.CreateTopic(
                    name, Uuid.randomUuid(), Collections.nCopies(COUNT, state), new TreeMap<>()));
    }

    @Test
    void allPartitionsMoveInStepsAndEachIsReportedOnce() {
        var response = elections.elect(new ElectLeadersRequestData().setTopicPartitions(null));
        assertThat(moved()).isEqualTo(500);

        time.advance(1_000);

        assertThat(moved()).isEqualTo(2 * COUNT);
        assertThat(errors(response.resultNow())).isEqualTo(Map.of(Errors.NONE, 2L * COUNT));
    }

    @Test
    void onlyNamedPartitionsMoveAndUnknownOnesAreReported() {
        ElectLeadersRequestData request = new ElectLeadersRequestData();
        request.topicPartitions()
                .add(new TopicPartitions()
                        .setTopic("a")
                        .setPartitions(IntStream.rangeClosed(-1, COUNT).boxed().toList()));

        var response = elections.elect(request);
        time.advance(1_000);

        assertThat(moved()).isEqualTo(COUNT);
        assertThat(errors(response.resultNow()))
                .isEqualTo(Map.of(Errors.NONE, (long) COUNT, Errors.UNKNOWN_TOPIC_OR_PARTITION, 2L));
    }

    @Test
    void theRestMovesAtOnceAfterHalfOfTheTimeout() {
        var response = elections.elect(
                new ElectLeadersRequestData().setTopicPartitions(null).setTimeoutMs(800));

        time.advance(400);

        assertThat(errors(response.resultNow())).isEqualTo(Map.of(Errors.NONE, 2L * COUNT));
    }

    @Test
    void theRestMovesAtOnceAfterTwelveSecondsOfALongTimeout() {
        var state = new PartitionImage(List.of(1, 2), List.of(1, 2), 2, 0, 0);
        metadata.apply(
                new Command.CreateTopic("c", Uuid.randomUuid(), Collections.nCopies(21_000, state), new TreeMap<>()));
        var response = elections.elect(
                new ElectLeadersRequestData().setTopicPartitions(null).setTimeoutMs(600_000));

        time.advance(11_000);
        assertThat(response).isNotDone();
        time.advance(1_000);

        assertThat(errors(response.resultNow())).isEqualTo(Map.of(Errors.NONE, 21_000 + 2L * COUNT));
    }

    private long moved() {
        return metadata.image().topicsById().values().stream()
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.leader() == InMemoryMetadata.NODE_ID)
                .count();
    }

    private static Map<Errors, Long> errors(ElectLeadersResponseData response) {
        return response.replicaElectionResults().stream()
                .flatMap(topic -> topic.partitionResult().stream())
                .collect(Collectors.groupingBy(result -> Errors.forCode(result.errorCode()), Collectors.counting()));
    }
}
