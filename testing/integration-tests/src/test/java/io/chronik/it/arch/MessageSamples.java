package io.chronik.it.arch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// Makes up the JSON of a message type, so that each record, component and enum constant in it occurs at least once.
final class MessageSamples {

    private static final JsonNodeFactory JSON = JsonNodeFactory.instance;
    private static final String TYPE_FIELD = "@type";

    /// The records that are being sampled. One that contains itself ends there.
    private final Set<Class<?>> open = new HashSet<>();

    private MessageSamples() {}

    static List<JsonNode> of(Class<?> type) {
        return new MessageSamples().samples(type);
    }

    /// The path to each name in `message`.
    static Stream<String> namesIn(JsonNode message) {
        if (message.isArray()) return message.valueStream().flatMap(MessageSamples::namesIn);
        if (!message.isObject()) return Stream.of(message.asText().matches("[A-Z_]+") ? message.asText() : "");
        String type = message.path(TYPE_FIELD).asText();
        return message.propertyStream()
                .flatMap(field -> namesIn(field.getValue())
                        .map(rest -> type + "." + field.getKey().replaceAll("^\\d+$", "") + "/" + rest));
    }

    private List<JsonNode> samples(Type type) {
        if (type instanceof ParameterizedType generic) {
            Class<?> raw = (Class<?>) generic.getRawType();
            List<JsonNode> items =
                    samples(List.of(generic.getActualTypeArguments()).getLast());
            if (raw == Optional.class) return items;
            if (Collection.class.isAssignableFrom(raw))
                return List.of(JSON.arrayNode().addAll(items));
            ObjectNode map = JSON.objectNode();
            for (JsonNode item : items) map.set(Integer.toString(map.size()), item);
            return List.of(map);
        }
        Class<?> raw = (Class<?>) type;
        if (raw.isEnum())
            return Stream.of(raw.getEnumConstants())
                    .<JsonNode>map(constant -> JSON.textNode(((Enum<?>) constant).name()))
                    .toList();
        if (raw.isRecord()) return records(raw, JSON.objectNode());
        return raw.isInterface() ? variants(raw).distinct().toList() : List.of(scalar(raw));
    }

    private Stream<JsonNode> variants(Class<?> type) {
        return type.isRecord()
                ? records(type, JSON.objectNode().put(TYPE_FIELD, type.getSimpleName())).stream()
                : Stream.of(type.getPermittedSubclasses()).flatMap(this::variants);
    }

    private List<JsonNode> records(Class<?> type, ObjectNode start) {
        if (!open.add(type)) return new ArrayList<>();
        Map<String, List<JsonNode>> components = new LinkedHashMap<>();
        for (RecordComponent component : type.getRecordComponents())
            components.put(component.getName(), samples(component.getGenericType()));
        open.remove(type);
        components.values().removeIf(List::isEmpty);
        int count = components.values().stream().mapToInt(List::size).max().orElse(1);
        List<JsonNode> all = new ArrayList<>();
        while (all.size() < count) {
            ObjectNode record = start.deepCopy();
            components.forEach((name, values) -> record.set(name, values.get(all.size() % values.size())));
            all.add(record);
        }
        return all;
    }

    private static JsonNode scalar(Class<?> type) {
        if (type == boolean.class || type == Boolean.class) return JSON.booleanNode(true);
        if (type == double.class || type == Double.class) return JSON.numberNode(0.5);
        if (type == Uuid.class) return JSON.textNode(new Uuid(1, 2).toString());
        if (type == byte[].class) return JSON.textNode("YQ==");
        return type == String.class ? JSON.textNode("a") : JSON.numberNode(1);
    }
}
