package io.chronik.search.mapping;

import io.chronik.admin.schema.FieldRenames;
import io.chronik.search.protocol.IndexSpec;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The fields that the settings of an index name. A setting follows a field that a schema renames, and still applies to
/// records without a schema that use the earlier name.
///
/// @param renames by its path in the settings, the present paths of each field that has others. Each type of event
///     can give it one.
public record NamedFields(IndexSpec spec, Map<String, List<String>> renames) {
    static final String KEYWORD_SUFFIX = ".keyword";

    /// @param configured as [#configured] returns them
    public static Map<String, List<String>> renames(List<String> configured, FieldRenames schemas) {
        Map<String, List<String>> renames = new TreeMap<>();
        for (String path : configured) {
            List<String> present = schemas.allPresent(path);
            if (present.isEmpty() && path.endsWith(KEYWORD_SUFFIX))
                present = schemas.allPresent(path.substring(0, path.length() - KEYWORD_SUFFIX.length())).stream()
                        .map(name -> name + KEYWORD_SUFFIX)
                        .toList();
            if (!present.stream().allMatch(path::equals)) renames.put(path, present);
        }
        return renames;
    }

    /// The paths of the records' fields as the settings have them.
    public List<String> configured() {
        Stream<String> ofVectors = spec.vectors().stream()
                .flatMap(given ->
                        given.embeddedFields().isEmpty() ? Stream.of(given.field()) : given.embeddedFields().stream());
        Set<String> builtIn = Set.of(
                "*", Mapping.PARTITION, Mapping.OFFSET, Mapping.TIMESTAMP, Mapping.KEY, Mapping.KEY + KEYWORD_SUFFIX);
        return Stream.concat(spec.fields().stream(), ofVectors)
                .filter(path -> !builtIn.contains(path))
                .distinct()
                .toList();
    }

    public String present(String path) {
        return renames.getOrDefault(path, List.of(path)).getFirst();
    }

    /// `chronik.search.fields` with the present paths.
    public List<String> selected() {
        return withPresent(spec.fields());
    }

    List<String> embedded() {
        return withPresent(spec.vectors().map(IndexSpec.Vectors::embeddedFields).orElse(List.of()));
    }

    /// Where a record can have its vector.
    List<String> vectorPaths() {
        return withPresent(spec.vectors().map(IndexSpec.Vectors::field).stream().toList());
    }

    /// @param dimensions 0 until they are known
    public Optional<VectorField> vectors(int dimensions) {
        return spec.vectors().map(given -> new VectorField(present(given.field()), dimensions, given.similarity()));
    }

    List<String> withPresent(List<String> paths) {
        return paths.stream()
                .flatMap(path -> Stream.concat(Stream.of(path), renames.getOrDefault(path, List.of()).stream()))
                .distinct()
                .toList();
    }
}
