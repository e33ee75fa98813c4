package io.chronik.admin.carrier;

import io.chronik.base.SchemaBinding;
import io.chronik.protocol.Json;
import io.chronik.protocol.JsonObject;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;

/// Asks a node for the settings of a topic's [SchemaBinding]. Unlike DescribeConfigs, it needs only DESCRIBE on the
/// topic, which everyone has who may read or write it. It travels as a registry request, and is not served over HTTP.
public final class BindingRequest {
    private static final String TOPIC_IDS = "topicIds";

    /// @param restoredContexts see [SchemaBinding#restoredContexts]. Empty if the cluster cannot tell yet which
    ///     ones belong to a topic, so that all do.
    public record Binding(Map<String, String> settings, Optional<List<String>> restoredContexts) {
        public static final Binding NONE = new Binding(Map.of(), Optional.empty());
    }

    private BindingRequest() {}

    public static RegistryRequest of(String topic) {
        return RegistryRequest.of("GET", "topics", topic, "binding");
    }

    /// Empty for any other request.
    public static Optional<String> topicOf(RegistryRequest request) {
        List<String> path = request.path();
        return path.size() == 3 && request.equals(of(path.get(1))) ? Optional.of(path.get(1)) : Optional.empty();
    }

    /// @param configs the topic's own
    public static RegistryResponse response(Map<String, String> configs) {
        return response(configs, Optional.empty());
    }

    /// @param topicIds those whose restored contexts belong to the topic
    public static RegistryResponse response(Map<String, String> configs, Optional<List<Uuid>> topicIds) {
        Map<String, Object> fields = new TreeMap<>(settings(name -> Optional.ofNullable(configs.get(name))));
        topicIds.ifPresent(
                ids -> fields.put(TOPIC_IDS, ids.stream().map(Uuid::toString).toList()));
        return RegistryResponse.ok(Json.line(fields));
    }

    public static Binding bindingIn(String body) {
        JsonObject json = JsonObject.parse(body);
        Map<String, String> settings = settings(json::find);
        return new Binding(
                settings,
                json.find(TOPIC_IDS).map(ids -> SchemaBinding.restoredContexts(settings, JsonObject.scalars(ids))));
    }

    private static Map<String, String> settings(Function<String, Optional<String>> values) {
        Map<String, String> settings = new TreeMap<>();
        for (String name : SchemaBinding.SETTINGS) values.apply(name).ifPresent(value -> settings.put(name, value));
        return settings;
    }
}
