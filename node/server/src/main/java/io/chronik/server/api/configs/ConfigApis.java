package io.chronik.server.api.configs;

import io.chronik.api.ComputedDefaults;
import io.chronik.api.request.ApiHandler;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.validation.DynamicConfigValidator;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.configs.AlterConfigs;
import io.chronik.metadata.controller.configs.ConfigMessages;
import io.chronik.quorum.controller.ControllerRequest;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.MetadataService;
import java.util.Map;
import java.util.concurrent.Executor;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;

/// The handlers of DescribeConfigs, AlterConfigs, IncrementalAlterConfigs and ListConfigResources.
///
/// @param own the settings whose values the node generates
/// @param workers runs DescribeConfigs, whose response can have thousands of entries
public record ConfigApis(
        MetadataService metadata,
        NodeConfig config,
        GeneratedSettings own,
        ComputedDefaults defaults,
        Executor workers) {
    public Map<ApiKeys, ApiHandler> handlers() {
        KafkaConfigCatalog catalog = new KafkaConfigCatalog();
        DynamicConfigValidator check = new DynamicConfigValidator(catalog, config);
        return Map.of(
                ApiKeys.DESCRIBE_CONFIGS,
                new DescribeConfigsHandler(metadata, catalog, config, own, defaults, workers),
                ApiKeys.ALTER_CONFIGS,
                alter(ControllerRequests.ALTER_CONFIGS, AlterConfigs.REPLACING, check),
                ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                alter(ControllerRequests.INCREMENTAL_ALTER_CONFIGS, AlterConfigs.INCREMENTAL, check),
                ApiKeys.LIST_CONFIG_RESOURCES,
                new ListConfigResourcesHandler(metadata));
    }

    private <Q extends ApiMessage, A extends ApiMessage> ApiHandler alter(
            ControllerRequest<Q, A> spec, ConfigMessages<Q, A> messages, DynamicConfigValidator check) {
        return new AlterConfigsHandler<>(spec, messages, metadata, check, config.nodeId());
    }
}
