package io.chronik.schemas.avro;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.connect.ConnectType;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/// Derives the types by which payloads are written in their [typed form][io.chronik.schemas.TypedReader]. They have the
/// writer's encoding, and the names, defaults and notations of later versions, by Avro's rules for schema resolution.
///
/// A field is followed through the versions, so it keeps its value also if a later version no longer has the alias.
final class TypedAvro {
    private static final int MAX_TYPES = 200_000;
    private static final Map<Schema.Type, Set<Schema.Type>> PROMOTIONS = Map.of(
            Schema.Type.INT, Set.of(Schema.Type.LONG, Schema.Type.FLOAT, Schema.Type.DOUBLE),
            Schema.Type.LONG, Set.of(Schema.Type.FLOAT, Schema.Type.DOUBLE),
            Schema.Type.FLOAT, Set.of(Schema.Type.DOUBLE),
            Schema.Type.STRING, Set.of(Schema.Type.BYTES),
            Schema.Type.BYTES, Set.of(Schema.Type.STRING));

    /// @param readers what stands in the writer's place in each later version that has this place
    private record Place(AvroType writer, List<AvroType> readers) {}

    private final Map<Place, AvroType> derived = new HashMap<>();
    private final Deque<Runnable> unfinished = new ArrayDeque<>();

    private TypedAvro() {}

    static AvroType derive(AvroType writer, List<AvroType> later) throws InvalidPayloadException {
        TypedAvro types = new TypedAvro();
        AvroType root = types.of(writer, later);
        while (!types.unfinished.isEmpty()) {
            if (types.derived.size() > MAX_TYPES)
                throw new InvalidPayloadException("its later versions have too many types to resolve it");
            types.unfinished.remove().run();
        }
        return root;
    }

    private AvroType of(AvroType writer, List<AvroType> candidates) {
        List<AvroType> readers = writer.kind() == Schema.Type.UNION ? candidates : matches(writer, candidates);
        Place place = new Place(writer, readers);
        AvroType known = derived.get(place);
        if (known != null) return known;
        AvroType latest = readers.isEmpty() || writer.kind() == Schema.Type.UNION ? writer : readers.getLast();
        AvroType type =
                new AvroType(writer.schema(), latest.schema(), notation(writer, latest), connect(writer, latest));
        derived.put(place, type);
        unfinished.add(() -> complete(type, place));
        return type;
    }

    private void complete(AvroType type, Place place) {
        switch (type.kind()) {
            case ARRAY, MAP ->
                type.completeWithElement(of(
                        place.writer.element(),
                        place.readers.stream().map(AvroType::element).toList()));
            case UNION -> completeUnion(type, place);
            case RECORD -> completeRecord(type, place);
            default -> {}
        }
    }

    /// The writer knows the unit of its numbers, so its logical type wins over another.
    private static @Nullable LogicalForm notation(AvroType writer, AvroType latest) {
        if (latest.logicalForm() == null) return null;
        return writer.logicalForm() != null ? writer.logicalForm() : latest.logicalForm();
    }

    static @Nullable ConnectType connect(AvroType writer, AvroType latest) {
        ConnectType now = latest.logicalForm() == null ? connect(latest.schema()) : null;
        ConnectType then = connect(writer.schema());
        ConnectType type = now != null && then != null ? then : now;
        Schema schema = writer.schema();
        boolean fits = switch (type) {
            case null -> false;
            case ConnectType.Count _ -> writer.kind() == Schema.Type.INT || writer.kind() == Schema.Type.LONG;
            case ConnectType.Text _ -> writer.kind() == Schema.Type.STRING;
            case ConnectType.FixedScale _ -> writer.kind() == Schema.Type.BYTES;
            case ConnectType.VariableScale _ ->
                writer.kind() == Schema.Type.RECORD
                        && schema.getFields().stream()
                                .map(field -> field.schema().getType())
                                .toList()
                                .equals(List.of(Schema.Type.INT, Schema.Type.BYTES));
        };
        return fits ? type : null;
    }

    private static @Nullable ConnectType connect(Schema schema) {
        if (!(schema.getObjectProp("connect.name") instanceof String name)) return null;
        ObjectNode parameters = JsonNodeFactory.instance.objectNode();
        if (schema.getObjectProp("connect.parameters") instanceof Map<?, ?> given)
            given.forEach((key, value) -> parameters.put(String.valueOf(key), String.valueOf(value)));
        return ConnectType.named(name, parameters);
    }

    /// Leaves out the versions that have another type in this place, such as another kind of event.
    private static List<AvroType> matches(AvroType writer, List<AvroType> candidates) {
        List<AvroType> matches = new ArrayList<>();
        Set<String> names = new HashSet<>(Set.of(writer.schema().getFullName()));
        for (AvroType candidate : candidates) {
            List<AvroType> branches = candidate.kind() == Schema.Type.UNION ? candidate.branches() : List.of(candidate);
            List<Predicate<AvroType>> tests = List.of(
                    reader -> reader.kind() == writer.kind() && hasName(reader.schema(), names),
                    reader -> reader.kind() == writer.kind()
                            && reader.schema().getName().equals(writer.schema().getName()),
                    reader -> PROMOTIONS.getOrDefault(writer.kind(), Set.of()).contains(reader.kind()));
            tests.stream()
                    .flatMap(test -> branches.stream().filter(test))
                    .findFirst()
                    .ifPresent(match -> {
                        matches.add(match);
                        names.add(match.schema().getFullName());
                    });
        }
        return matches;
    }

    private static boolean hasName(Schema reader, Set<String> names) {
        return names.contains(reader.getFullName())
                || (TypeNames.isNamed(reader) && !Collections.disjoint(reader.getAliases(), names));
    }

    private void completeUnion(AvroType type, Place place) {
        List<AvroType> branches = new ArrayList<>();
        Set<Integer> named = new HashSet<>();
        for (AvroType branch : place.writer.branches()) {
            if (needsName(branch, place)) named.add(branches.size());
            branches.add(of(branch, place.readers));
        }
        type.completeWithBranches(branches, named);
    }

    /// Decides as in the latest version that has the branch, so that all versions have one shape.
    private static boolean needsName(AvroType branch, Place place) {
        List<AvroType> matches = matches(branch, place.readers);
        if (matches.isEmpty())
            return place.writer.needsBranchName(place.writer.branches().indexOf(branch));
        return place.readers.stream()
                .anyMatch(reader -> reader.kind() == Schema.Type.UNION
                        && reader.needsBranchName(reader.branches().indexOf(matches.getLast())));
    }

    private void completeRecord(AvroType type, Place place) {
        List<AvroType.Field> written = place.writer.fields();
        List<String> names =
                new ArrayList<>(written.stream().map(AvroType.Field::name).toList());
        List<List<AvroType>> readers =
                written.stream().<List<AvroType>>map(_ -> new ArrayList<>()).toList();
        List<AvroType.Field> added = new ArrayList<>();
        Map<String, Set<String>> allNames = new HashMap<>();
        for (AvroType version : place.readers) {
            added.clear();
            for (AvroType.Field field : version.fields()) {
                int index = indexOf(field.name(), version.schema(), names, place.writer.schema());
                if (index < 0) {
                    added.add(field);
                    addNames(version.schema().getField(field.name()), allNames);
                } else {
                    names.set(index, field.name());
                    readers.get(index).add(field.type());
                }
            }
        }
        List<AvroType.Field> fields = new ArrayList<>();
        for (int i = 0; i < written.size(); i++)
            fields.add(new AvroType.Field(names.get(i), of(written.get(i).type(), readers.get(i)), null));
        type.completeWithFields(fields);
        type.completeWithDefaults(added.stream()
                .flatMap(field -> defaultOf(field, allNames.getOrDefault(field.name(), Set.of())))
                .toList());
    }

    private static void addNames(Schema.Field field, Map<String, Set<String>> allNames) {
        Set<String> names = allNames.computeIfAbsent(field.name(), name -> new HashSet<>(Set.of(name)));
        for (String alias : field.aliases()) names.addAll(allNames.getOrDefault(alias, Set.of(alias)));
    }

    /// Which of the writer's fields, whose names so far are `names`, a field of a later version reads; -1 if none.
    private static int indexOf(String field, Schema version, List<String> names, Schema writer) {
        int index = names.indexOf(field);
        for (String alias : version.getField(field).aliases()) {
            if (index >= 0) break;
            Schema.Field original = writer.getField(alias);
            int aliased = original != null && !names.contains(alias) ? original.pos() : names.indexOf(alias);
            if (aliased >= 0 && version.getField(names.get(aliased)) == null) index = aliased;
        }
        return index;
    }

    private Stream<AvroType.Default> defaultOf(AvroType.Field field, Set<String> allNames) {
        try {
            return field.defaultValue() == null
                    ? Stream.of()
                    : Stream.of(new AvroType.Default(
                            field.name(),
                            allNames,
                            of(field.type(), List.of()),
                            ByteBuffer.wrap(new JsonToAvro(0).encodeDefault(field))));
        } catch (AvroMismatch invalid) {
            // Registries accept schemas with invalid defaults. Such a field has no value.
            return Stream.of();
        }
    }
}
