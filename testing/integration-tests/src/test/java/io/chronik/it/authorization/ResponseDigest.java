package io.chronik.it.authorization;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;

/// Reduces a response to the parts that depend on permissions: authorization errors, the places where hidden
/// resources are named, and authorized operations. The rest depends on earlier requests.
final class ResponseDigest {
    private static final Set<Errors> AUTHORIZATION_ERRORS = Set.of(
            Errors.TOPIC_AUTHORIZATION_FAILED,
            Errors.GROUP_AUTHORIZATION_FAILED,
            Errors.CLUSTER_AUTHORIZATION_FAILED,
            Errors.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
            Errors.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
            Errors.OPERATION_NOT_ATTEMPTED,
            // The request did not get as far as authorizing the topic.
            Errors.UNKNOWN_TOPIC_ID);
    /// The fields that can identify a list element. The first one present is used.
    private static final List<String> NAMES = List.of(
            "name",
            "topic",
            "topicName",
            "topicId",
            "groupId",
            "transactionalId",
            "key",
            "resourceName",
            "partitionIndex",
            "partition",
            "index");

    private final Map<String, String> known;
    private final TreeSet<String> lines = new TreeSet<>();

    private ResponseDigest(Map<String, String> known) {
        this.known = known;
    }

    /// `known` maps ids and generated names to stable names.
    static String digest(ApiMessage response, short version, Map<String, String> known) {
        ResponseDigest answer = new ResponseDigest(known);
        answer.walk("", json(response, version));
        return answer.lines.isEmpty() ? "-" : String.join(" ", answer.lines);
    }

    private void walk(String path, JsonNode node) {
        if (node.isArray()) {
            for (JsonNode element : node) {
                walk(path + "[" + nameOf(element) + "]", element);
            }
            return;
        }
        if (node.isTextual() && text(node).startsWith("hidden")) {
            lines.add(path + "=" + text(node));
        }
        node.properties().forEach(field -> {
            String name = field.getKey();
            JsonNode value = field.getValue();
            String at = path + (path.isEmpty() ? "" : ".") + name;
            if (name.toLowerCase(java.util.Locale.ROOT).endsWith("errorcode")) {
                Errors error = Errors.forCode(value.shortValue());
                if (AUTHORIZATION_ERRORS.contains(error)) {
                    lines.add(at + "=" + error);
                }
            } else if (name.endsWith("uthorizedOperations")) {
                if (value.intValue() != Integer.MIN_VALUE) {
                    lines.add(at + "=" + value.intValue());
                }
            } else if (!name.endsWith("rrorMessage")) {
                walk(at, value);
            }
        });
    }

    private String nameOf(JsonNode element) {
        if (!element.isObject()) {
            return element.isTextual() ? text(element) : "";
        }
        List<String> found = new ArrayList<>();
        for (String name : NAMES) {
            JsonNode value = element.get(name);
            if (value != null && !value.asText().isEmpty() && !value.asText().equals("AAAAAAAAAAAAAAAAAAAAAA")) {
                found.add(text(value));
                break;
            }
        }
        return String.join("", found);
    }

    private String text(JsonNode node) {
        return known.getOrDefault(node.asText(), node.asText());
    }

    /// Uses the JSON converter that Kafka generates for each message.
    private static JsonNode json(ApiMessage message, short version) {
        try {
            Class<?> converter = Class.forName(message.getClass().getName() + "JsonConverter");
            Method write = Arrays.stream(converter.getMethods())
                    .filter(method -> method.getName().equals("write") && method.getParameterCount() == 2)
                    .findFirst()
                    .orElseThrow();
            return (JsonNode) write.invoke(null, message, version);
        } catch (ClassNotFoundException | IllegalAccessException | InvocationTargetException broken) {
            throw new IllegalStateException(message.getClass().getSimpleName(), broken);
        }
    }
}
