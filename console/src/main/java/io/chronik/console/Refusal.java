package io.chronik.console;

import io.chronik.admin.Failure;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.GroupNotEmptyException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.TransactionalIdNotFoundException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/// A request is not done: its HTTP status, and one line for a person.
final class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;

    Refusal(int status, String reason) {
        super(reason);
        this.status = status;
    }

    /// By the error of Kafka's protocol behind it. Without one it is the request that is wrong.
    static Refusal of(Failure failure) {
        Throwable cause = failure;
        while (cause != null && !(cause instanceof ApiException)) cause = cause.getCause();
        int status = switch (cause) {
            case AuthorizationException _ -> 403;
            case UnknownTopicOrPartitionException _, GroupIdNotFoundException _, TransactionalIdNotFoundException _ ->
                404;
            case TopicExistsException _, GroupNotEmptyException _ -> 409;
            case RetriableException _ -> 503;
            case null, default -> 400;
        };
        return new Refusal(status, String.valueOf(failure.getMessage()));
    }

    int status() {
        return status;
    }
}
