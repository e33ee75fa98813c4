package io.chronik.admin.schema;

import io.chronik.schemas.DataType;
import io.chronik.schemas.FormChange;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The present names of the fields that the versions of a topic's schemas have had. Settings and flags that name a
/// field follow its renames with it. A path has no steps for the elements of lists.
///
/// @param versions the latest first
public record FieldRenames(List<Version> versions) {
    public static final FieldRenames NONE = new FieldRenames(List.of());

    /// @param event the subject and the Protobuf message, each of which renames fields by itself
    /// @param ids its id and its GUID
    /// @param type with the version's own names
    /// @param renames see [FormChange#renames]
    public record Version(String event, Set<String> ids, DataType type, Map<List<String>, String> renames) {}

    /// The present form of a path with dots, or the path itself if it names no renamed field.
    public String present(String path) {
        return findDotted(path).orElse(path);
    }

    /// The present form of the path in each type of event that has had it. Empty if none has.
    public List<String> allPresent(String path) {
        return versions.stream()
                .collect(Collectors.groupingBy(Version::event, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(ofEvent -> new FieldRenames(ofEvent).findDotted(path).stream())
                .distinct()
                .toList();
    }

    private Optional<String> findDotted(String path) {
        return find(List.of(path))
                .or(() -> find(List.of(path.split("\\.", -1))))
                .map(names -> String.join(".", names));
    }

    /// The present path of the field that the latest version with this path means. Empty if no version has it.
    public Optional<List<String>> find(List<String> path) {
        return versions.stream()
                .flatMap(version -> follow(version, false, version.type, List.of(), path).stream())
                .findFirst();
    }

    /// The path by which records of this schema have the field that `path` names in any version.
    public Optional<String> pathIn(UsedSchema schema, String path) {
        String id = schema.guid().orElseGet(() -> schema.id().orElseThrow().toString());
        List<String> present = List.of(present(path).split("\\.", -1));
        return versions.stream()
                .filter(version -> version.ids.contains(id))
                .flatMap(version -> follow(version, true, version.type, List.of(), present).stream())
                .findFirst()
                .map(names -> String.join(".", names));
    }

    /// Turns the version's own names into the present ones, or back.
    private static Optional<List<String>> follow(
            Version version, boolean isBack, DataType type, List<String> above, List<String> path) {
        if (path.isEmpty()) return Optional.of(List.of());
        String name = path.getFirst();
        List<String> rest = path.subList(1, path.size());
        return switch (type) {
            case DataType.Struct(List<DataType.Member> members) -> {
                for (DataType.Member member : members) {
                    List<String> former = plus(above, member.name());
                    String present = version.renames.getOrDefault(former, member.name());
                    if (name.equals(isBack ? present : member.name()))
                        yield follow(version, isBack, member.type(), former, rest)
                                .map(below -> before(isBack ? member.name() : present, below));
                }
                yield Optional.empty();
            }
            case DataType.ListOf(DataType element) ->
                follow(version, isBack, element, plus(above, FormChange.ELEMENTS), path);
            case DataType.MapOf(DataType value) ->
                follow(version, isBack, value, plus(above, FormChange.ELEMENTS), rest)
                        .map(below -> before(name, below));
            case DataType.Union(List<DataType> branches) ->
                branches.stream()
                        .flatMap(branch -> follow(version, isBack, branch, above, path).stream())
                        .findFirst();
            case DataType.Scalar scalar -> scalar == DataType.Scalar.ANY ? Optional.of(path) : Optional.empty();
            case DataType.Decimal _ -> Optional.empty();
        };
    }

    private static List<String> plus(List<String> path, String name) {
        List<String> longer = new ArrayList<>(path);
        longer.add(name);
        return longer;
    }

    private static List<String> before(String name, List<String> path) {
        return Stream.concat(Stream.of(name), path.stream()).toList();
    }
}
