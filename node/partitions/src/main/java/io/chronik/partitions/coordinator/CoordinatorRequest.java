package io.chronik.partitions.coordinator;

import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import io.chronik.net.response.ErrorResponses;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.kafka.common.errors.ProducerFencedException;
import org.apache.kafka.common.network.ClientInformation;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.RequestContext;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.server.authorizer.AuthorizableRequestContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A request to a coordinator. It provides the request context, and turns every failure into the API's error
/// response.
///
/// @param firstWithFenced the first version whose producers understand PRODUCER_FENCED; older ones get
///     INVALID_PRODUCER_EPOCH
public record CoordinatorRequest(ClientRequest request, short firstWithFenced) {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorRequest.class);

    public CoordinatorRequest(ClientRequest request) {
        this(request, (short) 0);
    }

    public short version() {
        return request.header().apiVersion();
    }

    public AuthorizableRequestContext context() {
        return contextOf(request, request.connection().principal());
    }

    public static AuthorizableRequestContext contextOf(ClientRequest request, KafkaPrincipal principal) {
        ClientConnection connection = request.connection();
        return new RequestContext(
                request.header(),
                Long.toString(connection.id()),
                connection.peer(),
                principal,
                ListenerName.normalised(connection.listener()),
                connection.protocol(),
                new ClientInformation(connection.softwareName(), connection.softwareVersion()),
                false);
    }

    /// Replies once, with what `answer` comes to or with its failure.
    public void replyWith(Supplier<CompletableFuture<? extends AbstractResponse>> answer) {
        CompletableFuture<? extends AbstractResponse> future;
        try {
            future = answer.get();
        } catch (Throwable e) { // Whatever a request makes us throw is the answer to that request.
            reply(e);
            return;
        }
        var _ = future.whenComplete((response, failure) -> {
            if (failure == null) request.reply(response);
            else reply(failure);
        });
    }

    /// Replies with `answer`, which it asks for when `topic` serves.
    public void replyWith(CoordinatorTopic topic, Supplier<CompletableFuture<? extends AbstractResponse>> answer) {
        replyWith(() -> topic.ready().thenCompose(_ -> answer.get()));
    }

    public void reply(Errors error) {
        request.reply(request.body().getErrorResponse(error.exception()));
    }

    private void reply(Throwable failure) {
        Throwable cause = known(ErrorResponses.causeOf(failure));
        if (Errors.forException(cause) == Errors.UNKNOWN_SERVER_ERROR) {
            LOG.atError()
                    .addKeyValue("api", request.header().apiKey())
                    .addKeyValue("version", version())
                    .setCause(cause)
                    .log("A request to a coordinator failed unexpectedly");
        }
        request.reply(request.body().getErrorResponse(cause));
    }

    private Throwable known(Throwable cause) {
        return cause instanceof ProducerFencedException && version() < firstWithFenced
                ? Errors.INVALID_PRODUCER_EPOCH.exception()
                : cause;
    }
}
