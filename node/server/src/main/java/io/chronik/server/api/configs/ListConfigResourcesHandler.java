package io.chronik.server.api.configs;

import io.chronik.api.request.ApiHandler;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientRequest;
import io.chronik.quorum.controller.MetadataService;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ListConfigResourcesResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListConfigResourcesRequest;
import org.apache.kafka.common.requests.ListConfigResourcesResponse;

/// ListConfigResources (KIP-1142): the topics, nodes, groups and client metrics subscriptions that have configs.
/// Version 0 lists only the subscriptions (KIP-714).
record ListConfigResourcesHandler(MetadataService metadata) implements ApiHandler {
    /// The types in the order in which Kafka lists them, whatever the order in the request.
    private static final List<ConfigResource.Type> ALL = List.of(
            ConfigResource.Type.GROUP,
            ConfigResource.Type.CLIENT_METRICS,
            ConfigResource.Type.BROKER_LOGGER,
            ConfigResource.Type.BROKER,
            ConfigResource.Type.TOPIC);

    @Override
    public void handle(ClientRequest request) {
        ListConfigResourcesRequest requested = (ListConfigResourcesRequest) request.body();
        request.reply(new ListConfigResourcesResponse(response(requested)));
    }

    private ListConfigResourcesResponseData response(ListConfigResourcesRequest requested) {
        ListConfigResourcesResponseData data = new ListConfigResourcesResponseData();
        List<ConfigResource.Type> types = types(requested);
        if (!ALL.containsAll(types)) return data.setErrorCode(Errors.UNSUPPORTED_VERSION.code());
        ClusterImage image = metadata.image();
        for (ConfigResource.Type type : ALL) {
            if (!types.contains(type)) continue;
            names(type, image)
                    .forEach(name -> data.configResources()
                            .add(new ListConfigResourcesResponseData.ConfigResource()
                                    .setResourceType(type.id())
                                    .setResourceName(name)));
        }
        return data;
    }

    private static List<ConfigResource.Type> types(ListConfigResourcesRequest requested) {
        if (requested.version() == 0) return List.of(ConfigResource.Type.CLIENT_METRICS);
        if (requested.data().resourceTypes().isEmpty()) return ALL;
        return requested.data().resourceTypes().stream()
                .distinct()
                .map(ConfigResource.Type::forId)
                .toList();
    }

    private static Stream<String> names(ConfigResource.Type type, ClusterImage image) {
        return switch (type) {
            case TOPIC -> new TreeSet<>(image.topicsByName().keySet()).stream();
            case BROKER, BROKER_LOGGER ->
                new TreeSet<>(image.nodes().keySet()).stream().map(String::valueOf);
            case GROUP, CLIENT_METRICS ->
                image.configs().keySet().stream()
                        .filter(resource -> resource.type() == type)
                        .map(ConfigResource::name)
                        .sorted();
            case UNKNOWN -> Stream.empty();
        };
    }
}
