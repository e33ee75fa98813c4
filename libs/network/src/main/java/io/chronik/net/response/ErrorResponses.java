package io.chronik.net.response;

import io.chronik.host.isolation.FeatureFailure;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.UnknownServerException;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeClusterResponse;

/// Builds the error response for a request that failed with an exception.
public final class ErrorResponses {
    private ErrorResponses() {}

    /// Unwraps the exceptions of futures.
    public static Throwable causeOf(Throwable failure) {
        Throwable cause = failure;
        while ((cause instanceof CompletionException || cause instanceof ExecutionException)
                && cause.getCause() != null) cause = cause.getCause();
        return cause;
    }

    /// The error response of `request`. If the request has none (Produce with acks=0), the connection is closed.
    public static RequestOutcome of(AbstractRequest request, Throwable failure) {
        try {
            Throwable told = failure instanceof ApiException ? failure : new UnknownServerException("internal error");
            AbstractResponse response = request.getErrorResponse(told);
            // Kafka drops the message of UNKNOWN_SERVER_ERROR. DescribeCluster carries the protocol extensions.
            if (told instanceof FeatureFailure && response instanceof DescribeClusterResponse carrier)
                carrier.data().setErrorMessage(told.getMessage());
            return response == null ? new RequestOutcome.Close("handler failed") : new RequestOutcome.Body(response);
        } catch (RuntimeException noErrorResponse) {
            return new RequestOutcome.Close("handler failed");
        }
    }
}
