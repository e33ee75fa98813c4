package io.chronik.api.request;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.segment.LogDamaged;
import io.chronik.replication.append.AppendOutcome;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ProduceRequest;

/// The single, exhaustive mapping from internal results to Kafka's error codes. No expected failure becomes
/// UNKNOWN_SERVER_ERROR, and no failure becomes NONE.
public final class ErrorMapping {
    private static final short FIRST_PRODUCE_WITH_ABORTABLE = 11;
    private static final short FIRST_TXN_OFFSET_COMMIT_WITH_LOADING = 2;
    private static final short FIRST_TXN_OFFSET_COMMIT_WITH_ABORTABLE = 4;

    private ErrorMapping() {}

    public static Errors of(AppendOutcome outcome) {
        return switch (outcome) {
            case AppendOutcome.Committed _ -> Errors.NONE;
            case AppendOutcome.Rejected rejected -> rejected.error();
            case AppendOutcome.NotLeader _ -> Errors.NOT_LEADER_OR_FOLLOWER;
            case AppendOutcome.NotEnoughReplicas _ -> Errors.NOT_ENOUGH_REPLICAS;
            case AppendOutcome.NotEnoughReplicasAfterAppend _ -> Errors.NOT_ENOUGH_REPLICAS_AFTER_APPEND;
            case AppendOutcome.TimedOut _ -> Errors.REQUEST_TIMED_OUT;
            case AppendOutcome.StorageFailed _ -> Errors.KAFKA_STORAGE_ERROR;
        };
    }

    /// The Produce error for an `error` of the transaction coordinator. Depending on the case and the request
    /// version, it makes the producer retry, abort or stop.
    public static Errors ofCoordinator(Errors error, short version) {
        return switch (error) {
            case PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE ->
                version < FIRST_PRODUCE_WITH_ABORTABLE ? Errors.INVALID_TXN_STATE : Errors.TRANSACTION_ABORTABLE;
            case NETWORK_EXCEPTION,
                    REQUEST_TIMED_OUT,
                    COORDINATOR_LOAD_IN_PROGRESS,
                    COORDINATOR_NOT_AVAILABLE,
                    NOT_COORDINATOR,
                    NOT_LEADER_OR_FOLLOWER -> Errors.NOT_ENOUGH_REPLICAS;
            case CONCURRENT_TRANSACTIONS ->
                version > ProduceRequest.LAST_STABLE_VERSION_BEFORE_TRANSACTION_V2 ? error : Errors.NOT_ENOUGH_REPLICAS;
            default -> error;
        };
    }

    /// The code for `error` that producers of this version of TxnOffsetCommit understand. No version has
    /// PRODUCER_FENCED.
    public static Errors ofTxnOffsetCommit(Errors error, short version) {
        return switch (error) {
            case PRODUCER_FENCED -> Errors.INVALID_PRODUCER_EPOCH;
            case TRANSACTION_ABORTABLE ->
                version < FIRST_TXN_OFFSET_COMMIT_WITH_ABORTABLE ? Errors.INVALID_TXN_STATE : error;
            case COORDINATOR_LOAD_IN_PROGRESS ->
                version < FIRST_TXN_OFFSET_COMMIT_WITH_LOADING ? Errors.COORDINATOR_NOT_AVAILABLE : error;
            default -> error;
        };
    }

    /// The error message for the client, if there is one.
    public static Optional<String> message(AppendOutcome outcome) {
        return switch (outcome) {
            case AppendOutcome.Rejected rejected -> Optional.of(rejected.message());
            case AppendOutcome.StorageFailed failed -> Optional.of(failed.message());
            case AppendOutcome.Committed _,
                    AppendOutcome.NotLeader _,
                    AppendOutcome.NotEnoughReplicas _,
                    AppendOutcome.NotEnoughReplicasAfterAppend _,
                    AppendOutcome.TimedOut _ -> Optional.empty();
        };
    }

    public static Errors of(Throwable failure) {
        return switch (failure) {
            case CompletionException wrapped when wrapped.getCause() != null -> of(wrapped.getCause());
            case ExecutionException wrapped when wrapped.getCause() != null -> of(wrapped.getCause());
            case OffsetOutOfRange _ -> Errors.OFFSET_OUT_OF_RANGE;
            case LogDamaged damage when damage.isRepairable() -> Errors.KAFKA_STORAGE_ERROR;
            case LogDamaged _ -> Errors.CORRUPT_MESSAGE; // Not retriable, so that the consumer reports it.
            case LogFailure _ -> Errors.KAFKA_STORAGE_ERROR;
            case DisconnectException _ ->
                Errors.NETWORK_EXCEPTION; // Another node is unreachable. This exception has no error code.
            default -> Errors.forException(failure);
        };
    }
}
