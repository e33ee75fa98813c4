package io.chronik.iceberg.columns;

import io.chronik.schemas.wire.SchemaId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/// What a table needs besides its columns to give records back. Formats are only added.
///
/// @param formats the values that the column `_format` has had
/// @param notations by [#keyOf], how JSON records without a raw value have written a field's times, or that
///     its numbers are [settled][#isSettled]. Also the [#digestOf] each schema, the subjects of each format, the
///     [FollowedRenames] and the [StoredKeys]. Earlier releases read a notation only for a time.
public record Origins(Set<String> formats, Map<String, String> notations) {
    static final Origins NONE = new Origins(Set.of(), Map.of());
    private static final String SETTLED = "settled";

    public Optional<String> notationOf(Field field) {
        return Optional.ofNullable(notations.get(keyOf(field)));
    }

    /// Which schema the id meant when the table first had it. Empty if that was in an earlier release.
    public Optional<String> digestOf(SchemaId id) {
        return Optional.ofNullable(notations.get(keyOf(id)));
    }

    static String keyOf(SchemaId id) {
        return "schema " + id;
    }

    /// Whether the rows of one format were resolved in different subjects, as when an alias has come or gone.
    public boolean hasMixedSubjects() {
        return formats.stream()
                .anyMatch(format -> notations.keySet().stream()
                                .filter(key -> key.startsWith(keyOf(format, "")))
                                .count()
                        > 1);
    }

    static String keyOf(String format, String subject) {
        return "subject of " + format + " " + subject;
    }

    /// Whether a wider type of number has been tried, and could not hold the field's rows.
    boolean isSettled(Field field) {
        return SETTLED.equals(notations.get(keyOf(field)));
    }

    Origins settling(List<Field> fields) {
        return plus(Set.of(), fields.stream().collect(Collectors.toMap(Origins::keyOf, _ -> SETTLED)));
    }

    /// Empty for a format without one, such as `json`.
    public static Optional<SchemaId> schemaIdIn(String format) {
        String[] parts = format.split(":", -1);
        if (parts.length < 2) return Optional.empty();
        return Optional.of(
                parts[1].lastIndexOf('-') > 0
                        ? new SchemaId.Guid(UUID.fromString(parts[1]))
                        : new SchemaId.Id(Integer.parseInt(parts[1])));
    }

    static String keyOf(Field field) {
        return field.id() + ":" + field.type();
    }

    Origins plus(Set<String> newFormats, Map<String, String> newNotations) {
        Set<String> allFormats = new TreeSet<>(formats);
        allFormats.addAll(newFormats);
        Map<String, String> allNotations = new TreeMap<>(newNotations);
        allNotations.putAll(notations);
        return new Origins(allFormats, allNotations);
    }
}
