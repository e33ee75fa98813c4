package io.chronik.cli.reference;

import static io.chronik.cli.reference.OpenApiDocument.object;

import io.chronik.http.Parameter;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Derives JSON Schemas from parameters, and from records in the way that `io.chronik.protocol.Json` writes them.
final class JsonSchemas {
    private final Map<String, Object> components = new TreeMap<>();
    private final Map<String, Class<?>> recordsByName = new HashMap<>();

    /// The schemas of all records that were referenced so far, by name.
    Map<String, Object> components() {
        return components;
    }

    Map<String, Object> of(Type type) {
        if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            Type[] arguments = generic.getActualTypeArguments();
            Map<String, Object> element = of(arguments[arguments.length - 1]);
            if (raw == Optional.class) return element;
            if (Map.class.isAssignableFrom(raw)) return object("type", "object", "additionalProperties", element);
            if (Collection.class.isAssignableFrom(raw)) return object("type", "array", "items", element);
        }
        if (type == Object.class) return object();
        if (type == String.class) return object("type", "string");
        if (type == Instant.class) return object("type", "string", "format", "date-time");
        if (type == boolean.class || type == Boolean.class) return object("type", "boolean");
        if (type == int.class || type == Integer.class) return object("type", "integer", "format", "int32");
        if (type == long.class || type == Long.class) return object("type", "integer", "format", "int64");
        if (type == double.class || type == Double.class) return object("type", "number");
        if (type instanceof Class<?> constants && constants.isEnum())
            return object(
                    "type",
                    "string",
                    "enum",
                    Arrays.stream(constants.getEnumConstants())
                            .map(Object::toString)
                            .toList());
        if (type instanceof Class<?> record && record.isRecord()) return reference(record);
        throw new IllegalArgumentException("no JSON schema for " + type);
    }

    private Map<String, Object> reference(Class<?> record) {
        Class<?> outer = record.getEnclosingClass();
        boolean needsOuterName = outer != null && !outer.getSimpleName().matches(".*Routes?|OpenApiDocument");
        String name = (outer != null && needsOuterName ? outer.getSimpleName() : "") + record.getSimpleName();
        Class<?> known = recordsByName.putIfAbsent(name, record);
        if (known == null) components.put(name, ofRecord(record));
        else if (known != record) throw new IllegalArgumentException(known + " and " + record + " have the same name");
        return object("$ref", "#/components/schemas/" + name);
    }

    private Map<String, Object> ofRecord(Class<?> record) {
        Map<String, Object> properties = object();
        List<String> required = new ArrayList<>();
        for (RecordComponent field : record.getRecordComponents()) {
            Map<String, Object> schema = of(field.getGenericType());
            boolean isNullable = field.getAnnotatedType().isAnnotationPresent(Nullable.class);
            properties.put(field.getName(), isNullable ? orNull(schema) : schema);
            if (field.getType() != Optional.class) required.add(field.getName());
        }
        return ofObject(properties, required);
    }

    private static Map<String, Object> orNull(Map<String, Object> schema) {
        Object type = schema.get("type");
        if (type == null || schema.containsKey("enum")) return object("anyOf", List.of(schema, object("type", "null")));
        schema.put("type", List.of(type, "null"));
        return schema;
    }

    static Map<String, Object> of(Parameter parameter) {
        Map<String, Object> schema = switch (parameter.type()) {
            case TEXT, LONG_TEXT -> object("type", "string");
            case INTEGER -> object("type", "integer");
            case BOOLEAN -> object("type", "boolean");
            case JSON -> object();
            case SETTINGS ->
                object(
                        "type",
                        "object",
                        "additionalProperties",
                        object("type", List.of("string", "number", "boolean", "null")));
            case ARRAY -> object("type", "array", "items", ofFields(parameter.fields()));
        };
        if (!parameter.choices().isEmpty())
            schema.putAll(object(
                    "enum", parameter.choices(), "default", parameter.choices().getFirst()));
        return schema;
    }

    static Map<String, Object> ofFields(List<Parameter> fields) {
        Map<String, Object> properties = object();
        for (Parameter field : fields) {
            Map<String, Object> schema = of(field);
            schema.put("description", field.description());
            properties.put(field.name(), schema);
        }
        return ofObject(
                properties,
                fields.stream()
                        .filter(Parameter::isRequired)
                        .map(Parameter::name)
                        .toList());
    }

    private static Map<String, Object> ofObject(Map<String, Object> properties, List<String> required) {
        Map<String, Object> schema = object("type", "object", "properties", properties);
        if (!required.isEmpty()) schema.put("required", required);
        return schema;
    }
}
