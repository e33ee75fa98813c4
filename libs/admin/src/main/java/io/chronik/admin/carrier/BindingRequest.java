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

/// Asks a node for the settings of a topic's [SchemaBinding]. Unlike DescribeConfigs, it needs only DESCRIBE on the
/// topic, which everyone has who may read or write it. It travels as a registry request, and is not served over HTTP.
public final class BindingRequest {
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
        return RegistryResponse.ok(Json.line(settings(name -> Optional.ofNullable(configs.get(name)))));
    }

    public static Map<String, String> settingsIn(String body) {
        return settings(JsonObject.parse(body)::find);
    }

    private static Map<String, String> settings(Function<String, Optional<String>> values) {
        Map<String, String> settings = new TreeMap<>();
        for (String name : SchemaBinding.SETTINGS) values.apply(name).ifPresent(value -> settings.put(name, value));
        return settings;
    }
}
