package io.chronik.http;

import io.chronik.http.protocol.HttpError;
import io.chronik.protocol.Failure;
import io.chronik.protocol.HttpStatus;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// Chooses the HTTP status of a failed operation by the Kafka error, or the error of the schema registry,
/// that caused it.
final class KafkaErrorStatus {
    private KafkaErrorStatus() {}

    /// A failure without a Kafka error is the client's mistake.
    static HttpError of(Failure failure) {
        Throwable cause = failure;
        while (cause != null && !(cause instanceof ApiException || cause instanceof HttpStatus))
            cause = cause.getCause();
        int status = switch (cause) {
            case HttpStatus error -> error.status() >= 500 ? 503 : error.status();
            case AuthorizationException _ -> 403;
            case UnknownTopicOrPartitionException _, GroupIdNotFoundException _, TransactionalIdNotFoundException _ ->
                404;
            case TopicExistsException _, GroupNotEmptyException _ -> 409;
            case RetriableException _ -> 503;
            case null, default -> 400;
        };
        return new HttpError(status, String.valueOf(failure.getMessage()));
    }
}
