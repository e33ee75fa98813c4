package io.chronik.it.responses;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;

/// Replaces what must differ between two brokers with placeholders: ids, ports, times and the wording of messages.
/// Null, empty and zero values are never replaced, and neither are negative ones apart from a hash.
///
/// @param suffix ends the names of this run. Elements that belong to other runs are removed.
/// @param variables values that were captured so far, which are replaced by their names
record Normalizer(ApiKeys api, int port, String suffix, Map<String, JsonNode> variables, KnownDifferences known) {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Pattern ANY_SUFFIX = Pattern.compile("--\\d{9}");
    private static final long EARLIEST_CLOCK_MS = 1_700_000_000_000L;
    private static final long LATEST_CLOCK_MS = 9_000_000_000_000L;

    private static final Set<String> IDS = Set.of(
            "topic_id",
            "cluster_id",
            "producer_id",
            "member_id",
            "leader",
            "session_id",
            "client_instance_id",
            "token_id",
            "hmac",
            "replica_directory_id");

    /// These depend on the machine, or on how much metadata has been written.
    private static final Map<ApiKeys, Set<String>> VARYING = Map.of(
            ApiKeys.API_VERSIONS, Set.of("finalized_features_epoch"),
            ApiKeys.DESCRIBE_LOG_DIRS, Set.of("log_dir", "total_bytes", "usable_bytes"),
            ApiKeys.DESCRIBE_QUORUM, Set.of("high_watermark", "log_end_offset", "leader_epoch", "port"));

    JsonNode normalize(JsonNode response) {
        return normalize("", "", response);
    }

    private JsonNode normalize(String path, String field, JsonNode node) {
        if (node.isArray()) return array(path, field, node);
        if (!node.isObject()) return value(field, node);
        ObjectNode object = NODES.objectNode();
        node.properties().forEach(property -> {
            String name = property.getKey();
            JsonNode value = normalize(path.isEmpty() ? name : path + "." + name, name, property.getValue());
            boolean isZero = value.toString().equals("0") || value.toString().equals("false");
            if (!isZero) object.set(name, value);
        });
        return object;
    }

    private JsonNode array(String path, String field, JsonNode array) {
        List<JsonNode> elements = new ArrayList<>();
        for (JsonNode element : array) {
            JsonNode normal = normalize(path, field, element);
            if (!ANY_SUFFIX.matcher(normal.toString()).find()) elements.add(normal);
        }
        if (known.isUnordered(api, path))
            elements.sort(Comparator.comparing(Json::keyOf).thenComparing(JsonNode::toString));
        return NODES.arrayNode().addAll(elements);
    }

    private JsonNode value(String field, JsonNode value) {
        if (value.isNull() || value.isBoolean()) return value;
        String text = value.asText();
        if (text.isEmpty() || text.equals(Uuid.ZERO_UUID.toString())) return value;
        if (field.equals("subscription_id") && value.asInt() != 0) return NODES.textNode("<hash>");
        if (value.isNumber() && value.asDouble() < (field.equals("producer_id") ? 0 : 1)) return value;
        if (IDS.contains(field)) return NODES.textNode(nameOf(value));
        if (field.endsWith("error_message") || field.equals("documentation")) return NODES.textNode("<text>");
        if (VARYING.getOrDefault(api, Set.of()).contains(field)) return NODES.textNode("<varies>");
        if (field.equals("port") && value.asInt() == port) return NODES.textNode("<port>");
        if (value.isTextual()) return NODES.textNode(text.replace(suffix, "~"));
        boolean isClock = value.asDouble() > EARLIEST_CLOCK_MS && value.asDouble() < LATEST_CLOCK_MS;
        return isClock ? NODES.textNode("<time>") : value;
    }

    private String nameOf(JsonNode id) {
        return variables.entrySet().stream()
                .filter(variable -> variable.getValue().equals(id))
                .map(variable -> "$" + variable.getKey())
                .findFirst()
                .orElse("<id>");
    }
}
