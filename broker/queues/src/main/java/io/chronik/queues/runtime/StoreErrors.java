package io.chronik.queues.runtime;

import io.chronik.net.response.ErrorResponses;
import java.util.Objects;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/// What a failure of the state store means for a share partition and its clients. The error codes are Kafka's.
final class StoreErrors {
    private StoreErrors() {}

    /// Whether the state is no longer this leader's, so that trying again cannot help.
    static boolean isFinal(Throwable failure) {
        return switch (Errors.forException(ErrorResponses.causeOf(failure))) {
            case FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH, GROUP_ID_NOT_FOUND, UNKNOWN_TOPIC_OR_PARTITION -> true;
            default -> false;
        };
    }

    static ApiError forClient(Throwable failure) {
        Throwable cause = ErrorResponses.causeOf(failure);
        Errors error = Errors.forException(cause);
        Errors told = switch (error) {
            case FENCED_LEADER_EPOCH, FENCED_STATE_EPOCH -> Errors.NOT_LEADER_OR_FOLLOWER;
            case UNKNOWN_TOPIC_OR_PARTITION, COORDINATOR_NOT_AVAILABLE -> error;
            default -> Errors.UNKNOWN_SERVER_ERROR;
        };
        return new ApiError(told, Objects.requireNonNullElse(cause.getMessage(), error.message()));
    }
}
