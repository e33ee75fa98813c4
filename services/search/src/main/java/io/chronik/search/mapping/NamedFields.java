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
/// @param renames by its path in the settings, the present path of each field that has another
public record NamedFields(IndexSpec spec, Map<String, String> renames) {
    static final String KEYWORD_SUFFIX = ".keyword";

    /// @param configured as [#configured] returns them
    public static Map<String, String> renames(List<String> configured, FieldRenames schemas) {
        Map<String, String> renames = new TreeMap<>();
        for (String path : configured) {
            String present = schemas.present(path);
            if (present.equals(path) && path.endsWith(KEYWORD_SUFFIX))
                present = schemas.present(path.substring(0, path.length() - KEYWORD_SUFFIX.length())) + KEYWORD_SUFFIX;
            if (!present.equals(path)) renames.put(path, present);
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
        return renames.getOrDefault(path, path);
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

    private List<String> withPresent(List<String> paths) {
        return paths.stream()
                .flatMap(path -> Stream.of(path, present(path)))
                .distinct()
                .toList();
    }
}
