package io.chronik.server.api.configs;

import io.chronik.api.authorization.Caller;
import io.chronik.api.request.ApiHandler;
import io.chronik.api.request.AsyncResponses;
import io.chronik.host.config.validation.DynamicConfigValidator;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.controller.configs.ConfigMessages;
import io.chronik.metadata.controller.configs.ConfigMessages.ResourceChanges;
import io.chronik.net.ClientRequest;
import io.chronik.quorum.controller.ControllerRequest;
import io.chronik.quorum.controller.MetadataService;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/// AlterConfigs and IncrementalAlterConfigs. Changes to this node's loggers (KIP-412) are applied here. All other
/// changes are validated against this node's configuration and then submitted to the controller.
record AlterConfigsHandler<Q extends ApiMessage, A extends ApiMessage>(
        ControllerRequest<Q, A> spec,
        ConfigMessages<Q, A> messages,
        MetadataService metadata,
        DynamicConfigValidator check,
        int nodeId)
        implements ApiHandler {
    @Override
    @SuppressWarnings("unchecked") // The API decides the type of the data.
    public void handle(ClientRequest request) {
        Q requested = (Q) request.body().data();
        ClusterImage image = metadata.image();
        DeadLetterOwner.stamp(requested, Caller.of(request), image);
        List<ResourceChanges> all = messages.changes(requested);
        Set<ConfigResource> repeated = ConfigMessages.repeated(all);
        List<Consumer<A>> answeredHere = new ArrayList<>();
        BitSet forController = new BitSet();
        int place = 0;
        for (ResourceChanges wanted : all) {
            Optional<ApiError> answer = repeated.contains(wanted.resource())
                    ? ofRepeated(wanted)
                    : answerHere(image, wanted, messages.validateOnly(requested));
            answer.ifPresent(error -> answeredHere.add(decided -> messages.add(decided, wanted, error)));
            forController.set(place++, answer.isEmpty());
        }
        short version = request.header().apiVersion();
        AsyncResponses.reply(request, metadata.submit(spec, messages.only(requested, forController)), decided -> {
            answeredHere.forEach(told -> told.accept(decided));
            return spec.response().of(decided, version);
        });
    }

    /// Empty if the change must go to the controller.
    private Optional<ApiError> answerHere(ClusterImage image, ResourceChanges wanted, boolean validateOnly) {
        ConfigResource resource = wanted.resource();
        if (resource.type() != ConfigResource.Type.BROKER_LOGGER)
            return check.problem(image, resource, wanted.changes(), wanted.replaceAll());
        return Optional.of(
                wanted.replaceAll()
                        ? new ApiError(
                                Errors.INVALID_REQUEST,
                                "AlterConfigs cannot change loggers; use IncrementalAlterConfigs")
                        : LoggerChanges.make(resource.name(), nodeId, wanted.changes(), validateOnly));
    }

    /// The controller rejects every occurrence of a duplicate resource, but it does not handle loggers.
    private static Optional<ApiError> ofRepeated(ResourceChanges wanted) {
        return wanted.resource().type() == ConfigResource.Type.BROKER_LOGGER
                ? Optional.of(new ApiError(Errors.INVALID_REQUEST, "Each resource must appear at most once."))
                : Optional.empty();
    }
}
