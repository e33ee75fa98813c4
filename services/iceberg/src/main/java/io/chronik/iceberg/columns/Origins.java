package io.chronik.iceberg.columns;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// What a table needs besides its columns to give records back. Entries are only added.
///
/// @param formats the values that the column `_format` has had
/// @param notations by [#keyOf], how JSON records without a raw value have written a field's times
public record Origins(Set<String> formats, Map<String, String> notations) {
    static final Origins NONE = new Origins(Set.of(), Map.of());

    public Optional<String> notationOf(Field field) {
        return Optional.ofNullable(notations.get(keyOf(field)));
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
