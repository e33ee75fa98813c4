package io.chronik.partitions.replica;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.chronik.metadata.NodeImage;
import io.chronik.quorum.controller.ControllerChannel;
import io.chronik.replication.Partition;
import io.chronik.replication.fetch.FollowerPosition;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.message.AlterPartitionRequestData;
import org.apache.kafka.common.message.AlterPartitionResponseData;
import org.apache.kafka.common.message.AlterPartitionResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.AlterPartitionRequest;
import org.apache.kafka.common.requests.AlterPartitionResponse;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

class IsrProposalsTest {
    @TempDir
    Path directory;

    private final Controller controller = new Controller();
    private OneNode node;
    private IsrProposals proposals;

    @BeforeEach
    void open() {
        node = new OneNode(directory);
        proposals =
                new IsrProposals(OneNode.SELF, () -> 9, controller, node.time.pausableLane(), ReplicationMeter.NONE);
    }

    @AfterEach
    void close() {
        node.close();
    }

    /// Answers when the test says so.
    private static final class Controller implements ControllerChannel {
        private final List<AlterPartitionRequestData> requests = new ArrayList<>();
        private final List<CompletableFuture<AbstractResponse>> answers = new ArrayList<>();

        @Override
        public <R extends AbstractResponse> CompletableFuture<R> send(
                AbstractRequest.Builder<?> request, long timeoutMs, Class<R> type) {
            requests.add(((AlterPartitionRequest) request.build(request.latestAllowedVersion())).data());
            CompletableFuture<AbstractResponse> answer = new CompletableFuture<>();
            answers.add(answer);
            return answer.thenApply(type::cast);
        }

        @Override
        public CompletableFuture<Void> barrier(long timeoutMs) {
            throw new UnsupportedOperationException();
        }

        void answer(int request, Errors error) {
            AlterPartitionResponseData data = new AlterPartitionResponseData();
            for (var topic : requests.get(request).topics()) {
                data.topics()
                        .add(new AlterPartitionResponseData.TopicData()
                                .setTopicId(topic.topicId())
                                .setPartitions(topic.partitions().stream()
                                        .map(asked -> new PartitionData()
                                                .setPartitionIndex(asked.partitionIndex())
                                                .setPartitionEpoch(asked.partitionEpoch() + 1)
                                                .setErrorCode(error.code()))
                                        .toList()));
            }
            answers.get(request).complete(new AlterPartitionResponse(data));
        }
    }

    /// A partition whose leader, alone in sync, wants the other in: it has "a", the leader "a" and "b".
    private Partition expanding(int index) {
        Partition partition = node.leader(index, 1);
        OneNode.assign(partition, OneNode.SELF, 2, List.of(OneNode.SELF));
        node.append(partition, "a");
        node.syncer.runRound();
        partition.lane().execute(() -> partition.onFollowerFetch(new FollowerPosition(OneNode.OTHER, 7, 2, 1, 2, 0)));
        proposals.propose(partition, node.proposals.getLast());
        node.append(partition, "b");
        node.syncer.runRound();
        assertThat(partition.view().highWatermark()).isEqualTo(1);
        return partition;
    }

    @Test
    void whatIsProposedAtOneTimeGoesInOneRequestAndTheNextWaitsForTheResponse() {
        // Given
        expanding(0);
        expanding(1);
        node.time.advance(2);
        expanding(2);
        node.time.advance(100);

        // When
        int beforeTheAnswer = controller.requests.size();
        controller.answer(0, Errors.NONE);
        node.time.advance(2);

        // Then
        assertThat(beforeTheAnswer).isEqualTo(1);
        AlterPartitionRequestData first = controller.requests.getFirst();
        assertThat(first.brokerId()).isEqualTo(OneNode.SELF);
        assertThat(first.brokerEpoch()).isEqualTo(9);
        assertThat(first.topics().getFirst().partitions()).hasSize(2);
        var asked = first.topics().getFirst().partitions().getFirst();
        assertThat(asked.leaderEpoch()).isEqualTo(2);
        assertThat(asked.newIsrWithEpochs())
                .extracting(member -> member.brokerId() + ":" + member.brokerEpoch())
                .containsExactly("1:9", "2:7");
        assertThat(controller.requests).hasSize(2);
    }

    @Test
    void whatIsRejectedForItsMembersIsOver() {
        // Given
        Partition partition = expanding(0);
        node.time.advance(2);

        // When
        controller.answer(0, Errors.INELIGIBLE_REPLICA);
        node.time.advance(100);

        // Then
        assertThat(partition.view().highWatermark()).isEqualTo(2);
    }

    /// When a node is fenced, every partition's proposal is rejected, repeatedly.
    @Test
    void rejectionsAndExpansionsDoNotFillTheLog() {
        // Given
        expanding(0);
        node.time.advance(2);
        expanding(1);

        // When
        List<ILoggingEvent> lines = loggedAtInfoOrAbove(() -> {
            controller.answer(0, Errors.INELIGIBLE_REPLICA);
            node.time.advance(100);
            controller.answer(1, Errors.NONE);
            node.time.advance(100);
        });

        // Then
        assertThat(lines).isEmpty();
    }

    @Test
    void theLogNamesAFollowerThatLeavesTheIsrForLagging() {
        // Given
        Partition partition = node.leader(0, 1);
        node.time.advance(OneNode.MAX_LAG_MS + 1);
        partition.lane().execute(partition::checkIsr);
        proposals.propose(partition, node.proposals.getLast());
        node.time.advance(2);

        // When
        List<ILoggingEvent> lines = loggedAtInfoOrAbove(() -> {
            controller.answer(0, Errors.NONE);
            node.time.advance(100);
        });

        // Then
        assertThat(lines).singleElement().satisfies(line -> {
            assertThat(line.getMessage()).contains("ISR shrank", "replica.lag.time.max.ms");
            assertThat(line.getKeyValuePairs())
                    .map(pair -> pair.key + "=" + pair.value)
                    .containsExactly("partition=" + partition.id(), "removed=[2]", "isr=[1]");
        });
    }

    private static List<ILoggingEvent> loggedAtInfoOrAbove(Runnable action) {
        Thread testThread = Thread.currentThread();
        ListAppender<ILoggingEvent> lines = new ListAppender<>() {
            @Override
            protected void append(ILoggingEvent line) {
                // Other tests may use the same logger at the same time.
                if (Thread.currentThread().equals(testThread)) super.append(line);
            }
        };
        lines.start();
        Logger log = (Logger) LoggerFactory.getLogger(IsrProposals.class);
        Level before = log.getLevel();
        log.setLevel(Level.INFO);
        log.addAppender(lines);
        try {
            action.run();
        } finally {
            log.detachAppender(lines);
            log.setLevel(before);
        }
        return lines.list;
    }

    @Test
    void whatIsRejectedForItsEpochsMayHaveBeenCommittedBefore() {
        // Given
        Partition partition = expanding(0);
        node.time.advance(2);

        // When
        controller.answer(0, Errors.INVALID_UPDATE_VERSION);
        node.time.advance(1_000);

        // Then
        assertThat(partition.view().highWatermark()).isEqualTo(1);
    }

    @Test
    void whatIsNotAnsweredMayHaveBeenCommitted() {
        // Given
        Partition partition = expanding(0);
        node.time.advance(2);

        // When
        controller.answers.getFirst().completeExceptionally(new TimeoutException());
        node.time.advance(1_000);

        // Then
        assertThat(partition.view().highWatermark()).isEqualTo(1);
    }

    @Test
    void aNodeThatHasHandedOverIsProposedOnlyForAnIsrThatNeedsIt() {
        NodeImage handedOver = new NodeImage(
                OneNode.OTHER,
                7,
                Uuid.ZERO_UUID,
                Uuid.ZERO_UUID,
                List.of(),
                null,
                NodeImage.State.SHUTTING_DOWN,
                false,
                0);
        proposals.knowing(
                id -> Optional.of(handedOver).filter(_ -> id == OneNode.OTHER), id -> id.partition() == 1 ? 2 : 1);

        expanding(1);
        Partition sufficient = node.leader(0, 1);
        OneNode.assign(sufficient, OneNode.SELF, 2, List.of(OneNode.SELF));
        node.append(sufficient, "a");
        node.syncer.runRound();
        sufficient.lane().execute(() -> sufficient.onFollowerFetch(new FollowerPosition(OneNode.OTHER, 7, 2, 1, 2, 0)));
        proposals.propose(sufficient, node.proposals.getLast());
        node.time.advance(2);

        assertThat(controller.requests.getFirst().topics().getFirst().partitions())
                .singleElement()
                .satisfies(asked -> {
                    assertThat(asked.partitionIndex()).isEqualTo(1);
                    assertThat(asked.newIsrWithEpochs()).hasSize(2);
                });
    }
}
