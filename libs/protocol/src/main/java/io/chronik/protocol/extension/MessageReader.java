package io.chronik.protocol.extension;

import static io.chronik.protocol.extension.MessageWriter.argument;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;

/// Reads what [MessageWriter] writes. Only the declared types decide which classes are instantiated, never the input.
/// A missing component is empty if it is an `Optional` or a collection, and an error otherwise.
final class MessageReader {
    enum UnknownFields {
        REJECT,
        SKIP
    }

    private final JsonParser json;
    private final UnknownFields unknownFields;

    private MessageReader(JsonParser json, UnknownFields unknownFields) {
        this.json = json;
        this.unknownFields = unknownFields;
    }

    /// @throws MalformedMessage if `bytes` are not one value of `type`
    static <T> T read(Class<T> type, byte[] bytes, UnknownFields unknownFields) {
        try (JsonParser json = MessageWriter.JSON.createParser(bytes)) {
            json.nextToken();
            Object value = new MessageReader(json, unknownFields).value(type);
            if (json.nextToken() != null) throw new MalformedMessage("there is data after the message");
            return type.cast(value);
        } catch (IOException | IllegalArgumentException _) { // Their messages quote the input.
            throw new MalformedMessage("it is not valid JSON, or a value is out of range");
        }
    }

    /// Reads from the current token to the last one of the value.
    private Object value(Type type) throws IOException {
        Class<?> raw = rawClass(type);
        if (raw == Optional.class) return Optional.of(value(argument(type, 0)));
        if (raw == List.class) return Collections.unmodifiableList(elements(argument(type, 0)));
        if (raw == Set.class) return Collections.unmodifiableSet(new LinkedHashSet<>(elements(argument(type, 0))));
        if (raw == Map.class || raw == SortedMap.class) return entries(argument(type, 0), argument(type, 1));
        if (raw.isRecord() || (raw.isSealed() && raw.isInterface())) {
            expect(JsonToken.START_OBJECT);
            return components(raw.isRecord() ? raw : namedRecord(raw));
        }
        return scalar(raw);
    }

    private Object scalar(Class<?> type) throws IOException {
        if (type == boolean.class || type == Boolean.class) return json.getBooleanValue();
        if (type == double.class || type == Double.class) return json.getDoubleValue();
        if (type.isPrimitive() || Number.class.isAssignableFrom(type)) return integer(type);
        expect(JsonToken.VALUE_STRING);
        if (type == byte[].class) return json.getBinaryValue();
        String text = json.getText();
        if (type == String.class) return text;
        if (type == Uuid.class) return Uuid.fromString(text);
        if (!type.isEnum()) throw new IllegalStateException("an extension cannot carry a " + type);
        for (Object constant : type.getEnumConstants()) {
            if (((Enum<?>) constant).name().equals(text)) return constant;
        }
        throw new MalformedMessage("a value of " + type.getSimpleName() + " is unknown to this release");
    }

    private Object integer(Class<?> type) throws IOException {
        expect(JsonToken.VALUE_NUMBER_INT);
        if (type == short.class || type == Short.class) return json.getShortValue();
        if (type == int.class || type == Integer.class) return json.getIntValue();
        return json.getLongValue();
    }

    private List<Object> elements(Type type) throws IOException {
        expect(JsonToken.START_ARRAY);
        List<Object> elements = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) elements.add(value(type));
        return elements;
    }

    private SortedMap<?, Object> entries(Type keyType, Type valueType) throws IOException {
        expect(JsonToken.START_OBJECT);
        SortedMap<Comparable<?>, Object> entries = new TreeMap<>();
        for (String key = json.nextFieldName(); key != null; key = json.nextFieldName()) {
            json.nextToken();
            entries.put(keyType.equals(Integer.class) ? Integer.valueOf(key) : key, value(valueType));
        }
        return Collections.unmodifiableSortedMap(entries);
    }

    private Class<?> namedRecord(Class<?> sealedInterface) throws IOException {
        if (!MessageWriter.TYPE_FIELD.equals(json.nextFieldName())) throw new MalformedMessage("a type is missing");
        String name = json.nextTextValue();
        return records(sealedInterface)
                .filter(type -> type.getSimpleName().equals(name))
                .findFirst()
                .orElseThrow(() -> new MalformedMessage(
                        "this kind of " + sealedInterface.getSimpleName() + " is unknown to this release"));
    }

    private static Stream<Class<?>> records(Class<?> type) {
        return type.isRecord()
                ? Stream.of(type)
                : Arrays.stream(type.getPermittedSubclasses()).flatMap(MessageReader::records);
    }

    private Object components(Class<?> type) throws IOException {
        RecordComponent[] components = MessageWriter.COMPONENTS.get(type);
        Map<String, Type> unread = new HashMap<>();
        for (RecordComponent component : components) unread.put(component.getName(), component.getGenericType());
        Map<String, Object> values = new HashMap<>();
        for (String name = json.nextFieldName(); name != null; name = json.nextFieldName()) {
            json.nextToken();
            Type componentType = unread.remove(name);
            if (componentType != null) values.put(name, value(componentType));
            else if (unknownFields == UnknownFields.SKIP) json.skipChildren();
            else throw new MalformedMessage(type.getSimpleName() + " has a field that is unknown to this release");
        }
        Object[] arguments = Arrays.stream(components)
                .map(component -> values.computeIfAbsent(component.getName(), _ -> absent(component)))
                .toArray();
        return instantiate(type, components, arguments);
    }

    private static Object absent(RecordComponent component) {
        Class<?> type = component.getType();
        if (type == Optional.class) return Optional.empty();
        if (type == List.class) return List.of();
        if (type == Set.class) return Set.of();
        if (type == Map.class || type == SortedMap.class) return Collections.emptySortedMap();
        throw new MalformedMessage("the field " + component.getName() + " is missing");
    }

    private static Object instantiate(Class<?> type, RecordComponent[] components, Object[] arguments) {
        try {
            Constructor<?> constructor = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            constructor.setAccessible(true);
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException _) {
            throw new MalformedMessage("a value of " + type.getSimpleName() + " is invalid");
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create a " + type, e);
        }
    }

    private void expect(JsonToken token) {
        if (json.currentToken() != token) throw new MalformedMessage("a value has the wrong type");
    }

    private static Class<?> rawClass(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }
}
