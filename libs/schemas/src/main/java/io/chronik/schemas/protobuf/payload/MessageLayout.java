package io.chronik.schemas.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The fields of a message type, arranged for fast lookup.
final class MessageLayout {
    private final Descriptor descriptor;
    private final int[] numbers;
    private final FieldLayout[] fields;
    private final List<FieldLayout> required = new ArrayList<>();
    private final Map<String, FieldLayout> byName = new HashMap<>();

    MessageLayout(Descriptor descriptor, MessageLayouts layouts) {
        this.descriptor = descriptor;
        List<FieldDescriptor> sorted = new ArrayList<>(descriptor.getFields());
        sorted.sort(Comparator.comparingInt(FieldDescriptor::getNumber));
        numbers = sorted.stream().mapToInt(FieldDescriptor::getNumber).toArray();
        fields = new FieldLayout[numbers.length];
        for (int i = 0; i < fields.length; i++) {
            FieldDescriptor field = sorted.get(i);
            fields[i] = new FieldLayout(field, field.isRequired() ? required.size() : -1, layouts);
            if (field.isRequired()) required.add(fields[i]);
            byName.putIfAbsent(field.getJsonName(), fields[i]);
            byName.put(field.getName(), fields[i]);
        }
    }

    Descriptor descriptor() {
        return descriptor;
    }

    /// @param number at least 1
    @Nullable
    FieldLayout find(int number) {
        // Most messages number their fields 1, 2, 3, ...
        if (number <= numbers.length && numbers[number - 1] == number) return fields[number - 1];
        int index = Arrays.binarySearch(numbers, number);
        return index < 0 ? null : fields[index];
    }

    /// By its name in the schema, or by its JSON name.
    @Nullable
    FieldLayout find(String name) {
        return byName.get(name);
    }

    /// A field that the type is known to have, as in a map entry or a well-known type.
    FieldLayout field(int number) {
        return Objects.requireNonNull(find(number));
    }

    List<FieldLayout> required() {
        return required;
    }
}
