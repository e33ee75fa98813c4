package io.chronik.server.authorization.core;

import io.chronik.api.authorization.AdminChange;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.ConfigChange;
import io.chronik.metadata.config.ConfigKey;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.configs.AlterConfigs;
import io.chronik.metadata.controller.configs.ConfigMessages.ResourceChanges;
import io.chronik.net.ClientRequest;
import io.chronik.server.authorization.ChangeReader;
import io.chronik.server.authorization.TopicLookup;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.message.UnregisterBrokerRequestData;
import org.apache.kafka.common.message.UnregisterBrokerResponseData;
import org.apache.kafka.common.message.UpdateFeaturesRequestData;
import org.apache.kafka.common.message.UpdateFeaturesResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/// Reads the changes to configs, features, nodes and voters for the audit log.
final class ClusterChanges implements ChangeReader {
    private static final ConfigCatalog CATALOG = new KafkaConfigCatalog();

    static final ChangeReader READER = new ClusterChanges();

    private ClusterChanges() {}

    @Override
    public boolean canChange(ClientRequest request, TopicLookup topics) {
        return switch (request.body().data()) {
            case AlterConfigsRequestData alter -> !alter.validateOnly();
            case IncrementalAlterConfigsRequestData alter -> !alter.validateOnly();
            case UpdateFeaturesRequestData update -> !update.validateOnly();
            default -> true;
        };
    }

    @Override
    public Stream<AdminChange> attempted(ApiMessage request, ApiMessage response, ClusterImage before) {
        return switch (response) {
            case AlterConfigsResponseData data -> configs((AlterConfigsRequestData) request, data);
            case IncrementalAlterConfigsResponseData data ->
                configs((IncrementalAlterConfigsRequestData) request, data);
            case UpdateFeaturesResponseData data -> features((UpdateFeaturesRequestData) request, data);
            case UnregisterBrokerResponseData data ->
                node("node unregistered", ((UnregisterBrokerRequestData) request).brokerId(), data.errorCode());
            case AddRaftVoterResponseData data ->
                node("voter added", ((AddRaftVoterRequestData) request).voterId(), data.errorCode());
            case RemoveRaftVoterResponseData data ->
                node("voter removed", ((RemoveRaftVoterRequestData) request).voterId(), data.errorCode());
            default -> throw new IllegalArgumentException("unexpected API " + ApiKeys.forId(request.apiKey()));
        };
    }

    private static Stream<AdminChange> configs(AlterConfigsRequestData request, AlterConfigsResponseData response) {
        Map<ConfigResource, Short> errors = new HashMap<>();
        response.responses()
                .forEach(one -> errors.put(resource(one.resourceType(), one.resourceName()), one.errorCode()));
        return configs(AlterConfigs.REPLACING.changes(request), errors);
    }

    private static Stream<AdminChange> configs(
            IncrementalAlterConfigsRequestData request, IncrementalAlterConfigsResponseData response) {
        Map<ConfigResource, Short> errors = new HashMap<>();
        response.responses()
                .forEach(one -> errors.put(resource(one.resourceType(), one.resourceName()), one.errorCode()));
        return configs(AlterConfigs.INCREMENTAL.changes(request), errors);
    }

    private static ConfigResource resource(byte type, String name) {
        return new ConfigResource(ConfigResource.Type.forId(type), name);
    }

    /// AlterConfigs also resets the configs that it does not name, which gets a line of its own.
    private static Stream<AdminChange> configs(List<ResourceChanges> all, Map<ConfigResource, Short> errors) {
        return all.stream().flatMap(wanted -> {
            ConfigResource resource = wanted.resource();
            short error = errors.getOrDefault(resource, Errors.UNKNOWN_SERVER_ERROR.code());
            Stream<AdminChange> changes = wanted.changes().stream()
                    .map(change -> on(resource, "config changed", error)
                            .with("config", change.name())
                            .with("operation", change.operation())
                            .with("value", shownValue(resource.type(), change)));
            return wanted.replaceAll()
                    ? Stream.concat(Stream.of(on(resource, "configs replaced", error)), changes)
                    : changes;
        });
    }

    private static AdminChange on(ConfigResource resource, String what, short error) {
        return AdminChange.of(what, error).with("on", resource.type()).with("name", resource.name());
    }

    /// A config that the catalog does not know could be a secret too.
    private static String shownValue(ConfigResource.Type type, ConfigChange change) {
        String value = change.value();
        if (value == null) return "";
        boolean isSecret = type != ConfigResource.Type.BROKER_LOGGER
                && CATALOG.find(type, change.name()).map(ConfigKey::sensitive).orElse(true);
        return isSecret ? "[hidden]" : value;
    }

    private static Stream<AdminChange> features(
            UpdateFeaturesRequestData request, UpdateFeaturesResponseData response) {
        return request.featureUpdates().stream().map(update -> {
            var result = response.results().find(update.feature());
            boolean isOwn = result != null && response.errorCode() == Errors.NONE.code();
            return AdminChange.of("feature updated", isOwn ? result.errorCode() : response.errorCode())
                    .with("feature", update.feature())
                    .with("version", update.maxVersionLevel());
        });
    }

    private static Stream<AdminChange> node(String what, int nodeId, short errorCode) {
        return Stream.of(AdminChange.of(what, errorCode).with("node", nodeId));
    }
}
