package io.chronik.schemas.protobuf.payload;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The fields of a message type, arranged for fast lookup.
final class MessageLayout {
    private final Descriptor descriptor;
    private final int[] numbers;
    private final FieldLayout[] fields;
    private final List<FieldLayout> required = new ArrayList<>();
    private final List<FieldLayout> withoutPresenceNow = new ArrayList<>();
    private final Map<String, FieldLayout> byName = new HashMap<>();

    private final List<Member> members = new ArrayList<>();

    /// Finds the layout of a field's message, given its counterparts in later versions.
    interface Source {
        MessageLayout of(Descriptor message, List<Descriptor> later);
    }

    /// A member of the typed form. Payloads never have one that only a later version declares.
    record Member(String name, FieldLayout field) {}

    /// @param later the message in later versions of the schema, oldest first
    MessageLayout(Descriptor descriptor, List<Descriptor> later, Source layouts) {
        this.descriptor = descriptor;
        List<FieldDescriptor> sorted = new ArrayList<>(descriptor.getFields());
        sorted.sort(Comparator.comparingInt(FieldDescriptor::getNumber));
        numbers = sorted.stream().mapToInt(FieldDescriptor::getNumber).toArray();
        fields = new FieldLayout[numbers.length];
        for (int i = 0; i < fields.length; i++) {
            FieldDescriptor field = sorted.get(i);
            fields[i] = new FieldLayout(
                    field, versionsOf(field, later), field.isRequired() ? required.size() : -1, layouts);
            if (field.isRequired()) required.add(fields[i]);
            if (field.hasPresence() && !fields[i].latest.hasPresence() && !fields[i].becameList())
                withoutPresenceNow.add(fields[i]);
            byName.putIfAbsent(field.getJsonName(), fields[i]);
            byName.put(field.getName(), fields[i]);
        }
        addMembers(later.isEmpty() ? descriptor : later.getLast(), layouts);
    }

    /// A number that comes back with another kind of value is another field.
    private static List<FieldDescriptor> versionsOf(FieldDescriptor field, List<Descriptor> later) {
        return later.stream()
                .map(version -> version.findFieldByNumber(field.getNumber()))
                .filter(other -> other != null
                        && other.getLiteType().getWireType()
                                == field.getLiteType().getWireType())
                .toList();
    }

    private void addMembers(Descriptor latest, Source layouts) {
        Set<String> taken = new HashSet<>();
        for (FieldLayout field : fields) {
            if (field.latest.getContainingType().equals(latest)) taken.add(field.latest.getName());
        }
        for (FieldDescriptor declared : descriptor.getFields()) {
            FieldLayout field = field(declared.getNumber());
            String name = field.latest.getName();
            // A removed field keeps its value, also if another field now has its name.
            if (!field.latest.getContainingType().equals(latest)) {
                while (!taken.add(name)) name += "_" + field.number;
            }
            members.add(new Member(name, field));
        }
        for (FieldDescriptor added : latest.getFields()) {
            if (taken.add(added.getName()))
                members.add(new Member(added.getName(), new FieldLayout(added, List.of(), -1, layouts)));
        }
    }

    List<Member> members() {
        return members;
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

    /// Finds a field by its name in the schema, or by its JSON name.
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

    /// The fields for which the writer tells zero from absent, and the typed form does not.
    List<FieldLayout> withoutPresenceNow() {
        return withoutPresenceNow;
    }
}
