package io.chronik.server.api.configs;

import io.chronik.api.ComputedDefaults;
import io.chronik.api.request.ApiHandler;
import io.chronik.base.Tags;
import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.config.EffectiveConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.topics.TopicDefaults;
import io.chronik.net.ClientRequest;
import io.chronik.net.peer.TaggedFields;
import io.chronik.quorum.controller.MetadataService;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.requests.ApiError;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;

/// DescribeConfigs (KIP-133, KIP-226, KIP-569): the effective configs of topics, groups, this node and its loggers.
record DescribeConfigsHandler(
        MetadataService metadata,
        KafkaConfigCatalog catalog,
        NodeConfig node,
        GeneratedSettings own,
        ComputedDefaults defaults,
        Executor workers)
        implements ApiHandler {
    /// Bounds the memory of a response. It is enough for all configs of 5,000 topics in each 512 MiB of heap.
    private static final long MAX_SETTINGS =
            Math.max(250_000, Runtime.getRuntime().maxMemory() >> 11);

    /// Allows 500 repeated resources, however few names they ask for: each takes as long to describe as a broker.
    private static final long SETTINGS_PER_REPEAT = MAX_SETTINGS / 500;

    @Override
    public void handle(ClientRequest request) {
        workers.execute(
                request.guarded(() -> request.reply(response(((DescribeConfigsRequest) request.body()).data()))));
    }

    private DescribeConfigsResponse response(DescribeConfigsRequestData requested) {
        var image = metadata.image();
        var effective = new EffectiveConfig(catalog, image, node.nodeId(), ofNode(requested));
        var description = new ConfigDescription(
                image,
                effective,
                () -> computedDefaults(effective),
                node.nodeId(),
                requested.includeSynonyms(),
                requested.includeDocumentation(),
                TaggedFields.find(requested, Tags.OWN_CONFIGS).isPresent());
        DescribeConfigsResponseData data = new DescribeConfigsResponseData();
        Set<ConfigResource> seen = new HashSet<>();
        long settings = 0;
        for (DescribeConfigsResource resource : requested.resources()) {
            DescribeConfigsResult result = settings < MAX_SETTINGS
                    ? describe(resource, description)
                    : failed(new InvalidRequestException("Too many configs for one response; request fewer resources"));
            var described =
                    new ConfigResource(ConfigResource.Type.forId(resource.resourceType()), resource.resourceName());
            settings += seen.add(described) ? result.configs().size() : SETTINGS_PER_REPEAT;
            data.results()
                    .add(result.setResourceType(resource.resourceType()).setResourceName(resource.resourceName()));
        }
        return new DescribeConfigsResponse(data);
    }

    private Map<String, String> computedDefaults(EffectiveConfig effective) {
        Map<String, String> values = defaults.values();
        new TopicDefaults(metadata.members(), node.controllerSettings(), effective)
                .ofSettings()
                .forEach((name, value) -> values.put(name, value.toString()));
        return values;
    }

    /// The node's static settings, plus the generated ones.
    private Map<String, String> ofNode(DescribeConfigsRequestData requested) {
        List<String> wanted = new ArrayList<>();
        for (DescribeConfigsResource resource : requested.resources()) {
            if (resource.resourceType() == ConfigResource.Type.BROKER.id() && resource.configurationKeys() != null)
                wanted.addAll(resource.configurationKeys());
        }
        Map<String, String> made = own.get(wanted);
        if (made.isEmpty()) return node.settings().set();
        Map<String, String> all = new HashMap<>(node.settings().set());
        all.putAll(made);
        return all;
    }

    private static DescribeConfigsResult describe(DescribeConfigsResource resource, ConfigDescription description) {
        ConfigResource.Type type = ConfigResource.Type.forId(resource.resourceType());
        try {
            return new DescribeConfigsResult()
                    .setConfigs(description.of(type, resource.resourceName(), resource.configurationKeys()));
        } catch (ApiException rejected) {
            return failed(rejected);
        }
    }

    private static DescribeConfigsResult failed(ApiException rejected) {
        ApiError error = ApiError.fromThrowable(rejected);
        return new DescribeConfigsResult().setErrorCode(error.error().code()).setErrorMessage(error.message());
    }
}
