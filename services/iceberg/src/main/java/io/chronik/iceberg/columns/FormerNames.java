package io.chronik.iceberg.columns;

import io.chronik.schemas.FormChange;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The renames that a table has followed. A restore can lose the schema versions that declared them. Pure.
///
/// @param byName all earlier names of the fields that have got a name
public record FormerNames(Map<String, Set<String>> byName) {
    public static final FormerNames NONE = new FormerNames(Map.of());

    /// @param renames as in [FormChange#renames]
    public FormerNames plus(Map<List<String>, String> renames) {
        Map<String, Set<String>> next = new TreeMap<>(byName);
        renames.forEach((path, name) -> {
            Set<String> names = new TreeSet<>(next.getOrDefault(name, Set.of()));
            names.add(path.getLast());
            names.addAll(of(path.getLast()));
            next.put(name, names);
        });
        return new FormerNames(next);
    }

    /// Whether these names, joined by dots, lead along `path`. Each can be a column's name, or a former one.
    boolean name(List<Field> path, String names) {
        String[] parts = names.split("\\.", -1);
        return parts.length == path.size()
                && IntStream.range(0, parts.length)
                        .allMatch(i -> Stream.concat(
                                        Stream.of(path.get(i).label()),
                                        of(path.get(i).name()).stream())
                                .anyMatch(parts[i]::equalsIgnoreCase));
    }

    /// Whether a field at any level has this name, or has had it.
    public boolean isIn(Columns columns, String name) {
        return columns.stored().stream()
                .flatMap(Field::all)
                .anyMatch(field -> field.name().equals(name) || of(field.name()).contains(name));
    }

    /// Gives fields their former names back.
    ///
    /// @param isLost whether the registry no longer renames the first path to the second
    public Columns undo(Columns columns, BiPredicate<List<String>, List<String>> isLost) {
        return columns.evolved(undo(columns.stored(), List.of(), isLost));
    }

    private List<Field> undo(List<Field> fields, List<String> parent, BiPredicate<List<String>, List<String>> isLost) {
        Set<String> taken = fields.stream().map(Field::name).collect(Collectors.toCollection(HashSet::new));
        List<Field> undone = new ArrayList<>();
        for (Field field : fields) {
            Field next = field.member().stream()
                    .flatMap(name -> of(name).stream())
                    .filter(name ->
                            !taken.contains(name) && isLost.test(path(parent, name), path(parent, field.name())))
                    .findFirst()
                    .map(name -> Renaming.named(field, name))
                    .orElse(field);
            taken.add(next.name());
            undone.add(next.with(
                    undo(next.children(), path(parent, next.member().orElse(FormChange.ELEMENTS)), isLost)));
        }
        return undone;
    }

    private Set<String> of(String name) {
        return byName.getOrDefault(name, Set.of());
    }

    private static List<String> path(List<String> parent, String name) {
        return Stream.concat(parent.stream(), Stream.of(name)).toList();
    }
}
