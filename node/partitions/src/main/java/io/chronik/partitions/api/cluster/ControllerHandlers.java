package io.chronik.partitions.api.cluster;

import io.chronik.api.request.ApiHandler;
import io.chronik.api.request.AsyncResponses;
import io.chronik.quorum.controller.ControllerRequest;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.quorum.controller.Requester;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/// Creates a handler for each entry of [ControllerRequests]. The handler submits the request to the controller,
/// whichever node that is.
public record ControllerHandlers(MetadataService metadata) {
    public Map<ApiKeys, ApiHandler> of(List<ControllerRequest<?, ?>> requests) {
        Map<ApiKeys, ApiHandler> handlers = new EnumMap<>(ApiKeys.class);
        for (ControllerRequest<?, ?> spec : requests) handlers.put(spec.api(), handler(spec));
        return handlers;
    }

    /// The handlers of client requests. They also tell the controller who the client is.
    public Map<ApiKeys, ApiHandler> ofClients() {
        Map<ApiKeys, ApiHandler> handlers = of(ControllerRequests.OF_CLIENTS);
        handlers.replaceAll((_, handler) -> request -> {
            Requester.of(request).writeTo(request.body().data());
            handler.handle(request);
        });
        return handlers;
    }

    @SuppressWarnings("unchecked") // The API decides the type of the data.
    private <Q extends ApiMessage, A extends ApiMessage> ApiHandler handler(ControllerRequest<Q, A> spec) {
        return request -> {
            short version = request.header().apiVersion();
            AsyncResponses.reply(
                    request,
                    metadata.submit(spec, (Q) request.body().data()),
                    answer -> spec.response().of(answer, version));
        };
    }
}
