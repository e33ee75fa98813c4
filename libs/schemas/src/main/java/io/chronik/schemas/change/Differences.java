package io.chronik.schemas.change;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.schemas.DataType;
import io.chronik.schemas.FormChange;
import io.chronik.schemas.FormChange.Extent;
import io.chronik.schemas.change.Conversion.Default;
import io.chronik.schemas.change.Conversion.Fields;
import io.chronik.schemas.change.Conversion.Member;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the renames and the extent of a [Conversion].
final class Differences {
    /// Beyond this many, values are assumed to change.
    private static final int MAX_CONVERSIONS = 500_000;

    private final Map<List<String>, String> renames = new LinkedHashMap<>();

    /// The parts that are any JSON, so that their names are data.
    private final List<Conversion> untyped = new ArrayList<>();

    private Extent extent = Extent.NONE;

    Differences(Conversion root, DataType formerType) {
        findRenames(List.of(root), List.of(formerType), List.of());
        if (reaches(untyped, Differences::changesNames) || reaches(List.of(root), Differences::changesValues))
            extent = Extent.VALUES;
        if (extent == Extent.NONE && reaches(List.of(root), Differences::changesDefaults)) extent = Extent.DEFAULTS;
    }

    Map<List<String>, String> renames() {
        return Collections.unmodifiableMap(renames);
    }

    Extent extent() {
        return extent;
    }

    /// Empty if there are nested ones too.
    static Optional<Map<String, String>> topLevelDefaults(Conversion root) {
        return reaches(root.parts(), part -> !defaultsOf(part).isEmpty())
                ? Optional.empty()
                : Optional.of(defaultsOf(root));
    }

    private static Map<String, String> defaultsOf(Conversion conversion) {
        if (!(conversion instanceof Conversion.Struct struct)) return Map.of();
        return struct.fields().defaults().stream()
                .filter(field -> !valueOf(field).isNull())
                .collect(Collectors.toMap(Default::name, field -> String.valueOf(field.json())));
    }

    /// The branches of a union share their path, so they are visited together.
    private void findRenames(List<Conversion> conversions, List<DataType> types, List<String> path) {
        Map<String, List<DataType>> typesByStep = new LinkedHashMap<>();
        Set<Object> kinds = new HashSet<>();
        types.forEach(type -> addSteps(type, typesByStep, kinds));
        if (kinds.size() > 1 || kinds.contains(DataType.Scalar.ANY)) untyped.addAll(conversions);
        if (typesByStep.isEmpty()) return;

        Map<String, List<Conversion>> byStep = new HashMap<>();
        List<Map.Entry<String, String>> names = new ArrayList<>();
        conversions.forEach(conversion -> addParts(conversion, byStep, names));
        long count = names.stream().distinct().count();
        if (names.stream().map(Map.Entry::getKey).distinct().count() < count
                || names.stream().map(Map.Entry::getValue).distinct().count() < count) {
            // Branches disagree about a name, so values move between fields.
            extent = Extent.VALUES;
        } else {
            for (Map.Entry<String, String> name : names) {
                if (!name.getKey().equals(name.getValue()) && typesByStep.containsKey(name.getKey()))
                    renames.put(append(path, name.getKey()), name.getValue());
            }
        }
        typesByStep.forEach(
                (step, inner) -> findRenames(byStep.getOrDefault(step, List.of()), inner, append(path, step)));
    }

    private static void addSteps(DataType type, Map<String, List<DataType>> byStep, Set<Object> kinds) {
        switch (type) {
            case DataType.Union union -> union.branches().forEach(branch -> addSteps(branch, byStep, kinds));
            case DataType.Struct struct ->
                struct.members().forEach(member -> add(byStep, member.name(), member.type()));
            case DataType.ListOf list -> add(byStep, FormChange.ELEMENTS, list.element());
            case DataType.MapOf map -> add(byStep, FormChange.ELEMENTS, map.value());
            case DataType.Scalar _, DataType.Decimal _ -> {}
        }
        if (!(type instanceof DataType.Union) && !type.equals(DataType.Scalar.UNKNOWN))
            kinds.add(type instanceof DataType.Scalar ? type : type.getClass());
    }

    private static void addParts(
            Conversion conversion, Map<String, List<Conversion>> byStep, List<Map.Entry<String, String>> names) {
        switch (conversion) {
            case Conversion.Union union -> union.parts().forEach(branch -> addParts(branch, byStep, names));
            case Conversion.Elements elements -> add(byStep, FormChange.ELEMENTS, elements.element());
            case Conversion.Struct struct -> {
                struct.fields().members().forEach(member -> add(byStep, member.formerName(), member.value()));
                names(struct.fields()).forEach(names::add);
            }
            case Conversion.Leaf _, Conversion.Wrap _, Conversion.Unwrap _ -> {}
        }
    }

    /// The former and the new name of each field that has both.
    private static Stream<Map.Entry<String, String>> names(Fields fields) {
        return Stream.concat(
                fields.members().stream().map(member -> Map.entry(member.formerName(), member.name())),
                successors(fields).entrySet().stream()
                        .map(each -> Map.entry(each.getKey(), each.getValue().name())));
    }

    /// What has become of each former default, by its name. One that has kept its name is matched first.
    private static Map<String, Default> successors(Fields fields) {
        Map<String, Default> successors = new LinkedHashMap<>();
        Map<String, Default> unmatched = new LinkedHashMap<>();
        fields.defaults().forEach(field -> unmatched.put(field.name(), field));
        for (boolean byName : List.of(true, false)) {
            for (Default former : fields.formerDefaults()) {
                if (successors.containsKey(former.name())) continue;
                (byName ? Stream.ofNullable(unmatched.get(former.name())) : unmatched.values().stream())
                        .filter(field -> !Collections.disjoint(field.identities(), former.identities()))
                        .findFirst()
                        .ifPresent(field -> {
                            unmatched.remove(field.name());
                            successors.put(former.name(), field);
                        });
            }
        }
        return successors;
    }

    private static boolean reaches(List<Conversion> roots, Predicate<Conversion> test) {
        Set<Conversion> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        Deque<Conversion> pending = new ArrayDeque<>(roots);
        while (!pending.isEmpty()) {
            Conversion next = pending.remove();
            if (!seen.add(next)) continue;
            if (seen.size() + pending.size() > MAX_CONVERSIONS || test.test(next)) return true;
            pending.addAll(next.parts());
        }
        return false;
    }

    private static boolean changesNames(Conversion conversion) {
        return conversion instanceof Conversion.Struct struct
                && names(struct.fields()).anyMatch(name -> !name.getKey().equals(name.getValue()));
    }

    private static boolean changesValues(Conversion conversion) {
        return switch (conversion) {
            case Conversion.Leaf leaf -> leaf.changesValues();
            case Conversion.Struct struct ->
                struct.fields().members().stream().anyMatch(Member::changesAbsent) || replacesDefault(struct.fields());
            case Conversion.Wrap _, Conversion.Unwrap _ -> true;
            case Conversion.Elements _, Conversion.Union _ -> false;
        };
    }

    private static boolean replacesDefault(Conversion.Fields fields) {
        Map<String, Default> successors = successors(fields);
        return fields.formerDefaults().stream()
                .anyMatch(former -> !valueOf(former).isNull()
                        && !areEqual(valueOf(former), valueOf(successors.get(former.name()))));
    }

    private static boolean changesDefaults(Conversion conversion) {
        if (conversion instanceof Conversion.Leaf leaf) return leaf.namesUnknownValues();
        if (!(conversion instanceof Conversion.Struct struct)) return false;
        Map<String, Default> successors = successors(struct.fields());
        Set<Default> matched = new HashSet<>(successors.values());
        return struct.fields().formerDefaults().stream()
                        .anyMatch(former -> !areEqual(valueOf(former), valueOf(successors.get(former.name()))))
                || struct.fields().defaults().stream()
                        .anyMatch(field ->
                                !matched.contains(field) && !valueOf(field).isNull());
    }

    private static JsonNode valueOf(@Nullable Default field) {
        return ConvertingChange.parse(field == null ? "null" : String.valueOf(field.json()));
    }

    private static boolean areEqual(JsonNode one, JsonNode other) {
        return one.equals(
                (a, b) -> a.isNumber() && b.isNumber()
                        ? a.decimalValue().compareTo(b.decimalValue())
                        : a.equals(b) ? 0 : 1,
                other);
    }

    private static <T> void add(Map<String, List<T>> byStep, String step, T value) {
        byStep.computeIfAbsent(step, _ -> new ArrayList<>()).add(value);
    }

    private static List<String> append(List<String> path, String step) {
        return Stream.concat(path.stream(), Stream.of(step)).toList();
    }
}
