package io.chronik.partitions.replica;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.request.ErrorMapping;
import io.chronik.log.batch.EndMarker;
import io.chronik.partitions.api.records.TransactionVerifier;
import io.chronik.partitions.api.records.TransactionVerifier.Writer;
import io.chronik.replication.Partition;
import io.chronik.replication.append.Acks;
import io.chronik.replication.append.AppendOutcome;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TransactionGateTest {
    private static final Writer WRITER = new Writer("tx", 7, (short) 3);
    private static final short RAISING = 2;

    @TempDir
    Path directory;

    private OneNode node;
    private Partition partition;
    private final Coordinator coordinator = new Coordinator();
    private final TransactionVerifier gate = new TransactionVerifier(coordinator);

    /// What became of each write, in the order in which that was known.
    private final List<String> answers = new ArrayList<>();

    /// Answers when the test says so.
    private static final class Coordinator implements TransactionVerifier.Coordinators {
        private record Question(
                Set<TopicPartition> partitions, CompletableFuture<Map<TopicPartition, Errors>> answer) {}

        final Queue<Question> questions = new ArrayDeque<>();

        @Override
        public CompletableFuture<Map<TopicPartition, Errors>> ask(
                Writer writer, Set<TopicPartition> partitions, boolean adds) {
            Question question = new Question(partitions, new CompletableFuture<>());
            questions.add(question);
            return question.answer;
        }

        void answer(Errors error) {
            Question question = questions.remove();
            question.answer.complete(
                    question.partitions.stream().collect(Collectors.toMap(partition -> partition, _ -> error)));
        }
    }

    @BeforeEach
    void open() {
        node = new OneNode(directory);
        partition = node.leader(0, 1);
        OneNode.assign(partition, OneNode.SELF, 1, List.of(OneNode.SELF));
    }

    @AfterEach
    void close() {
        node.close();
    }

    @Test
    void recordsWaitForTheCoordinatorInTheirOrder() {
        // When
        write(WRITER, 0);
        write(WRITER, 1);
        write(WRITER, 2);

        // Then
        assertThat(coordinator.questions).hasSize(1);
        assertThat(endOffset()).isZero();
        coordinator.answer(Errors.NONE);
        assertThat(answers).containsExactly("0 NONE", "1 NONE", "2 NONE");
        assertThat(endOffset()).isEqualTo(3);
    }

    @Test
    void anOpenTransactionIsNotAskedAbout() {
        // Given
        write(WRITER, 0);
        coordinator.answer(Errors.NONE);

        // When
        write(WRITER, 1);

        // Then
        assertThat(answers).containsExactly("0 NONE", "1 NONE");
        assertThat(coordinator.questions).isEmpty();
    }

    @Test
    void aRejectionIsForAllThatWait() {
        // Given
        write(WRITER, 0);
        write(WRITER, 1);

        // When
        coordinator.answer(Errors.INVALID_PRODUCER_ID_MAPPING);

        // Then
        assertThat(answers).containsExactly("0 INVALID_PRODUCER_ID_MAPPING", "1 INVALID_PRODUCER_ID_MAPPING");
        assertThat(endOffset()).isZero();
        write(WRITER, 0);
        assertThat(coordinator.questions).hasSize(1);
    }

    @Test
    void aFencedProducerKeepsNobodyOut() {
        // Given
        write(WRITER, 0);
        write(new Writer("tx", WRITER.producerId(), (short) (WRITER.epoch() + 1)), 0);
        assertThat(coordinator.questions).hasSize(2);

        // When
        coordinator.answer(Errors.PRODUCER_FENCED);
        coordinator.answer(Errors.NONE);

        // Then
        assertThat(answers).containsExactly("0 PRODUCER_FENCED", "0 NONE");
    }

    @Test
    void aCoordinatorThatCanNotBeAskedIsNoPermission() {
        // Given
        write(WRITER, 0);

        // When
        coordinator.questions.remove().answer.completeExceptionally(Errors.NETWORK_EXCEPTION.exception());

        // Then
        assertThat(answers).containsExactly("0 NETWORK_EXCEPTION");
        assertThat(endOffset()).isZero();
    }

    /// The response may be about the transaction that has ended.
    @Test
    void anEndBeforeTheResponseMakesItAskAgain() {
        // Given
        write(WRITER, 0);
        end(new EndMarker(WRITER.producerId(), (short) (WRITER.epoch() + 1), 1, true));

        // When
        coordinator.answer(Errors.NONE);
        assertThat(answers).isEmpty();
        coordinator.answer(Errors.PRODUCER_FENCED);

        // Then
        assertThat(answers).containsExactly("0 PRODUCER_FENCED");
        assertThat(endOffset()).isEqualTo(1);
    }

    @Test
    void theEndOfATransactionClosesTheGate() {
        // Given
        write(WRITER, 0);
        coordinator.answer(Errors.NONE);

        // When
        end(new EndMarker(WRITER.producerId(), (short) (WRITER.epoch() + 1), 1, false));
        write(new Writer("tx", WRITER.producerId(), (short) (WRITER.epoch() + 1)), 0);

        // Then
        assertThat(coordinator.questions).hasSize(1);
        coordinator.answer(Errors.NONE);
        assertThat(answers).containsExactly("0 NONE", "0 NONE");
    }

    @Test
    void anotherLeaderEpochAsksAnew() {
        // Given
        write(WRITER, 0);
        OneNode.assign(partition, OneNode.SELF, 2, List.of(OneNode.SELF));

        // When
        coordinator.answer(Errors.NONE);

        // Then
        assertThat(answers).isEmpty();
        coordinator.answer(Errors.NONE);
        assertThat(answers).containsExactly("0 NONE");
    }

    @Test
    void whoeverLeadsNoMoreSaysSo() {
        // Given
        write(WRITER, 0);
        OneNode.assign(partition, OneNode.OTHER, 2, List.of(OneNode.SELF, OneNode.OTHER));

        // When
        coordinator.answer(Errors.NONE);
        write(WRITER, 1);

        // Then
        assertThat(answers).containsExactly("0 NOT_LEADER_OR_FOLLOWER", "1 NOT_LEADER_OR_FOLLOWER");
        assertThat(coordinator.questions).isEmpty();
    }

    private void write(Writer writer, int sequence) {
        MemoryRecords records = MemoryRecords.withTransactionalRecords(
                Compression.NONE,
                writer.producerId(),
                writer.epoch(),
                sequence,
                new SimpleRecord(1_000, "value".getBytes(UTF_8)));
        gate.pass(writer, true, Map.of(partition, error -> {
            if (error == Errors.NONE) {
                partition.append(records, Acks.NONE, 0, outcome -> answers.add(sequence + " " + errorOf(outcome)));
            } else answers.add(sequence + " " + error);
        }));
    }

    private static Errors errorOf(AppendOutcome outcome) {
        return ErrorMapping.of(outcome);
    }

    private void end(EndMarker marker) {
        partition
                .lane()
                .execute(() -> partition
                        .writer()
                        .appendMarkerAsCoordinator(
                                marker, RAISING, partition.view().leaderEpoch()));
    }

    private long endOffset() {
        return partition.view().log().endOffset();
    }
}
