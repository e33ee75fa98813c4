package io.chronik.transactions.coordinator;

import io.chronik.transactions.coordinator.Transaction.Status;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.jspecify.annotations.Nullable;

/// What a request comes to in each state of a transaction, from each kind of producer, as text: a row for each state.
final class DecisionTable {
    static final long PRODUCER = 100;
    static final short EPOCH = 5;
    static final long NOW = 10_000;
    static final Set<TopicPartition> WRITTEN = Set.of(new TopicPartition("t", 0));

    /// Who asks, by what he has beside the coordinator's producer id and epoch.
    enum Asker {
        OLDER(PRODUCER, EPOCH - 2),
        BEFORE_LAST(PRODUCER, EPOCH - 1),
        PRESENT(PRODUCER, EPOCH),
        NEWER(PRODUCER, EPOCH + 1),
        OTHER(PRODUCER + 1, EPOCH);

        private final long producerId;
        private final int epoch;

        Asker(long producerId, int epoch) {
            this.producerId = producerId;
            this.epoch = epoch;
        }

        ProducerAndEpoch producer() {
            return new ProducerAndEpoch(producerId, (short) epoch);
        }
    }

    interface Request {
        TransactionRequest<?> of(ProducerAndEpoch producer);
    }

    private DecisionTable() {}

    /// `version` is that of the transactions before.
    static String of(Request request, int version) {
        StringBuilder table = new StringBuilder();
        for (Status status : Status.values()) {
            StringBuilder row = new StringBuilder(String.format("%-16s", status));
            for (Asker asker : Asker.values()) {
                row.append(String.format("%-20s", outcome(request.of(asker.producer()), known(status, version))));
            }
            table.append(row.toString().stripTrailing()).append('\n');
        }
        return table.toString();
    }

    /// With epoch [#EPOCH] of [#PRODUCER].
    static Transaction known(Status status, int version) {
        boolean open = status != Status.EMPTY && status.compareTo(Status.COMPLETE_COMMIT) < 0;
        boolean raised = version >= Transaction.RAISING_EPOCHS && status.compareTo(Status.PREPARE_COMMIT) >= 0;
        return new Transaction(
                PRODUCER,
                EPOCH,
                raised ? (short) (EPOCH - 1) : RecordBatch.NO_PRODUCER_EPOCH,
                PRODUCER,
                RecordBatch.NO_PRODUCER_ID,
                60_000,
                status,
                open ? WRITTEN : Set.of(),
                status == Status.EMPTY ? -1 : NOW - 1_000,
                NOW - 500,
                (short) version);
    }

    /// What is written is named by its state.
    static String outcome(TransactionRequest<?> question, @Nullable Transaction known) {
        try {
            return switch (question.decide(known, RecordBatch.NO_PRODUCER_ID, NOW)) {
                case TransactionDecision.Answer<?> _ -> "answered";
                case TransactionDecision.Change<?>(Transaction next, var _) ->
                    next.status().toString();
                case TransactionDecision.EndFirst<?>(Transaction next) -> next.status() + " first";
                case TransactionDecision.Wait<?> _ -> "waits";
                case TransactionDecision.NeedsProducerId<?> _ -> "new id";
            };
        } catch (ApiException refusal) {
            return switch (Errors.forException(refusal)) {
                case PRODUCER_FENCED -> "fenced";
                case INVALID_PRODUCER_ID_MAPPING -> "other producer";
                case INVALID_TXN_STATE -> "wrong state";
                case Errors other -> other.toString();
            };
        }
    }
}
