package io.chronik.admin.schema;

import io.chronik.schemas.DataType;
import io.chronik.schemas.FormChange;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// The present names of the fields that the versions of a topic's schemas have had. Settings and flags that name a
/// field follow its renames with it. A path has no steps for the elements of lists.
///
/// @param versions the latest first
public record FieldRenames(List<Version> versions) {
    public static final FieldRenames NONE = new FieldRenames(List.of());

    /// @param type with the version's own names
    /// @param renames see [FormChange#renames]
    public record Version(DataType type, Map<List<String>, String> renames) {}

    /// Whether a schema is known, so that a path without a [#find] result names no field of it.
    public boolean hasSchemas() {
        return !versions.isEmpty();
    }

    /// The present form of a path with dots, or the path itself if it names no renamed field.
    public String present(String path) {
        return find(List.of(path))
                .or(() -> find(List.of(path.split("\\.", -1))))
                .map(names -> String.join(".", names))
                .orElse(path);
    }

    /// The present path of the field that the latest version with this path means. Empty if no version has it.
    public Optional<List<String>> find(List<String> path) {
        return versions.stream()
                .flatMap(version -> follow(version, version.type, List.of(), path).stream())
                .findFirst();
    }

    private static Optional<List<String>> follow(
            Version version, DataType type, List<String> above, List<String> path) {
        if (path.isEmpty()) return Optional.of(List.of());
        String name = path.getFirst();
        List<String> rest = path.subList(1, path.size());
        return switch (type) {
            case DataType.Struct(List<DataType.Member> members) -> {
                List<String> former = plus(above, name);
                yield members.stream()
                        .filter(member -> member.name().equals(name))
                        .findFirst()
                        .flatMap(member -> follow(version, member.type(), former, rest))
                        .map(below -> before(version.renames.getOrDefault(former, name), below));
            }
            case DataType.ListOf(DataType element) -> follow(version, element, plus(above, FormChange.ELEMENTS), path);
            case DataType.MapOf(DataType value) ->
                follow(version, value, plus(above, FormChange.ELEMENTS), rest).map(below -> before(name, below));
            case DataType.Union(List<DataType> branches) ->
                branches.stream()
                        .flatMap(branch -> follow(version, branch, above, path).stream())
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
