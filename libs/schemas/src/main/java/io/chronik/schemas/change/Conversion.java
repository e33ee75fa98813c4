package io.chronik.schemas.change;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.chronik.base.Lazy;
import io.chronik.schemas.FormChange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Rewrites a value from one reader's typed form in another's. The conversions of a recursive type form a cycle.
public sealed interface Conversion {
    /// Whether the former reader can have written the value. It tells the branches of a union apart.
    ///
    /// @param exactly false to allow quoted numbers, and unknown fields
    boolean fits(JsonNode value, boolean exactly);

    /// Returns false, and writes nothing, if it does not understand the value.
    boolean tryWrite(JsonNode value, JsonGenerator out) throws IOException;

    List<Conversion> parts();

    default void write(JsonNode value, JsonGenerator out) throws IOException {
        if (value.isNull()) out.writeNull();
        else if (!tryWrite(value, out)) out.writeRawValue(value.toString());
    }

    /// A value that is converted as a whole, by the rules of its format.
    non-sealed interface Leaf extends Conversion {
        boolean changesValues();

        default boolean namesUnknownValues() {
            return false;
        }

        @Override
        default List<Conversion> parts() {
            return List.of();
        }
    }

    /// A field of the writer's schema.
    ///
    /// @param isRequired whether it is never null or left out
    /// @param meansAbsent whether a former value stands for a field that the payload does not set
    /// @param whenAbsent the JSON of such a field now; null if it is left out
    /// @param changesAbsent whether that differs from the former JSON
    record Member(
            String formerName,
            String name,
            Conversion value,
            boolean isRequired,
            Predicate<JsonNode> meansAbsent,
            @Nullable String whenAbsent,
            boolean changesAbsent) {}

    /// A field that only later versions have.
    ///
    /// @param identities the number, or the names and aliases, by which it is found in another version
    /// @param json null if it is left out
    record Default(
            String name, Set<String> identities, @Nullable String json) {}

    record Fields(List<Member> members, List<Default> formerDefaults, List<Default> defaults) {}

    /// A record or a message. Its fields are described on first use.
    final class Struct implements Conversion {
        private final Lazy<Fields> fields;
        private final Lazy<Set<String>> formerNames;

        public Struct(Supplier<Fields> describe) {
            fields = new Lazy<>(describe);
            formerNames = new Lazy<>(() -> Stream.concat(
                            fields().members.stream().map(Member::formerName),
                            fields().formerDefaults.stream().map(Default::name))
                    .collect(Collectors.toSet()));
        }

        Fields fields() {
            return fields.get();
        }

        /// Whether the names show that a value of this struct is none of `other`, also without its nulls.
        public boolean differsFrom(Struct other) {
            return !isSatisfied(other.formerNames.get()::contains) || !other.isSatisfied(formerNames.get()::contains);
        }

        private boolean isSatisfied(Predicate<String> hasField) {
            return fields().members.stream().allMatch(member -> !member.isRequired || hasField.test(member.formerName));
        }

        @Override
        public boolean fits(JsonNode value, boolean exactly) {
            return value.isObject()
                    && isSatisfied(value::has)
                    && (!exactly
                            || value.propertyStream().map(Map.Entry::getKey).allMatch(formerNames.get()::contains));
        }

        @Override
        public boolean tryWrite(JsonNode value, JsonGenerator out) throws IOException {
            if (!value.isObject()) return false;
            out.writeStartObject();
            for (Member member : fields().members) {
                JsonNode given = value.get(member.formerName);
                if (given == null || member.meansAbsent.test(given)) {
                    writeField(member.name, unknownOr(value, member.name, member.whenAbsent), out);
                } else {
                    out.writeFieldName(member.name);
                    member.value.write(given, out);
                }
            }
            for (Default field : fields().defaults)
                writeField(field.name, unknownOr(value, field.name, field.json), out);
            for (Map.Entry<String, JsonNode> field : value.properties()) {
                if (isUnknown(field.getKey()))
                    writeField(field.getKey(), field.getValue().toString(), out);
            }
            out.writeEndObject();
            return true;
        }

        /// A value can already have its new name, from a version that the registry has lost since.
        private @Nullable String unknownOr(JsonNode value, String name, @Nullable String otherwise) {
            return value.hasNonNull(name) && !formerNames.get().contains(name)
                    ? value.get(name).toString()
                    : otherwise;
        }

        private boolean isUnknown(String name) {
            return !formerNames.get().contains(name)
                    && fields().members.stream().noneMatch(member -> member.name.equals(name))
                    && fields().defaults.stream().noneMatch(field -> field.name.equals(name));
        }

        private static void writeField(String name, @Nullable String json, JsonGenerator out) throws IOException {
            if (json == null) return;
            out.writeFieldName(name);
            out.writeRawValue(json);
        }

        @Override
        public List<Conversion> parts() {
            return fields().members.stream().map(Member::value).toList();
        }
    }

    /// A list or a map.
    record Elements(boolean isMap, Conversion element) implements Conversion {
        @Override
        public boolean fits(JsonNode value, boolean exactly) {
            return isMap ? value.isObject() : value.isArray();
        }

        @Override
        public boolean tryWrite(JsonNode value, JsonGenerator out) throws IOException {
            if (!fits(value, true)) return false;
            if (isMap) {
                out.writeStartObject();
                for (Map.Entry<String, JsonNode> entry : value.properties()) {
                    out.writeFieldName(entry.getKey());
                    element.write(entry.getValue(), out);
                }
                out.writeEndObject();
            } else {
                out.writeStartArray();
                for (JsonNode each : value) element.write(each, out);
                out.writeEndArray();
            }
            return true;
        }

        @Override
        public List<Conversion> parts() {
            return List.of(element);
        }
    }

    /// The branches other than null. The first that fits converts the value.
    record Union(List<Conversion> parts) implements Conversion {
        @Override
        public boolean fits(JsonNode value, boolean exactly) {
            return parts.stream().anyMatch(branch -> branch.fits(value, exactly));
        }

        @Override
        public boolean tryWrite(JsonNode value, JsonGenerator out) throws IOException {
            if (parts.size() == 1) return parts.getFirst().tryWrite(value, out);
            for (Conversion branch : parts) if (branch.fits(value, true)) return branch.tryWrite(value, out);
            for (Conversion branch : parts) if (branch.fits(value, false)) return branch.tryWrite(value, out);
            return false;
        }
    }

    /// Puts the value into an object with one member, or into a list if `step` is [FormChange#ELEMENTS].
    record Wrap(String step, Conversion content) implements Conversion {
        @Override
        public boolean fits(JsonNode value, boolean exactly) {
            return content.fits(value, exactly);
        }

        @Override
        public boolean tryWrite(JsonNode value, JsonGenerator out) throws IOException {
            boolean isMap = !step.equals(FormChange.ELEMENTS);
            JsonNodeFactory nodes = JsonNodeFactory.instance;
            JsonNode wrapped = isMap
                    ? nodes.objectNode().set(step, value)
                    : nodes.arrayNode().add(value);
            return new Elements(isMap, content).tryWrite(wrapped, out);
        }

        @Override
        public void write(JsonNode value, JsonGenerator out) throws IOException {
            var _ = tryWrite(value, out);
        }

        @Override
        public List<Conversion> parts() {
            return List.of(content);
        }
    }

    /// The opposite of [Wrap].
    record Unwrap(String step, Conversion content) implements Conversion {
        @Override
        public boolean fits(JsonNode value, boolean exactly) {
            return value.size() == 1 && (step.equals(FormChange.ELEMENTS) ? value.isArray() : value.has(step));
        }

        @Override
        public boolean tryWrite(JsonNode value, JsonGenerator out) throws IOException {
            if (!fits(value, true)) return false;
            content.write(value.elements().next(), out);
            return true;
        }

        @Override
        public List<Conversion> parts() {
            return List.of(content);
        }
    }
}
