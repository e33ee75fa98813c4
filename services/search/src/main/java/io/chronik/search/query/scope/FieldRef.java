package io.chronik.search.query.scope;

import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.SearchRefused;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// The values that a field name in a request refers to.
///
/// @param name as the request has it; `PATH.keyword` refers to the whole strings at the path
/// @param kinds empty if no record has the field
/// @param isProse whether the index keeps no whole strings for the path
public record FieldRef(String name, String path, Set<FieldKind> kinds, boolean isProse) {
    public static final String ID = "_id";
    public static final String INDEX = "_index";
    public static final String KEYWORD_SUFFIX = ".keyword";

    static FieldRef resolve(String name, List<Mapping> mappings) {
        boolean isKeyword = name.endsWith(KEYWORD_SUFFIX)
                && mappings.stream().allMatch(mapping -> mapping.kinds(name).isEmpty());
        String path = isKeyword ? name.substring(0, name.length() - KEYWORD_SUFFIX.length()) : name;
        Set<FieldKind> kinds = EnumSet.noneOf(FieldKind.class);
        mappings.forEach(mapping -> kinds.addAll(mapping.kinds(path)));
        // Strings that look like dates are indexed as dates only.
        if (isKeyword) kinds.retainAll(Set.of(FieldKind.KEYWORD, FieldKind.DATE));
        boolean isProse =
                mappings.stream().anyMatch(mapping -> mapping.prosePaths().contains(path));
        FieldRef field = new FieldRef(name, path, kinds, isProse);
        if (isKeyword) field.requireWholeStrings();
        return field;
    }

    public boolean has(FieldKind kind) {
        return kinds.contains(kind);
    }

    public boolean hasNumbers() {
        return has(FieldKind.LONG) || has(FieldKind.DOUBLE);
    }

    public boolean hasStrings() {
        return has(FieldKind.TEXT) || has(FieldKind.KEYWORD);
    }

    public String lucene(FieldKind kind) {
        return kind.luceneName(path);
    }

    /// Without them, a sort, an aggregation or an exact match would miss records.
    public void requireWholeStrings() {
        if (!isProse) return;
        throw SearchRefused.invalid("The field [" + path + "] holds many different sentences, so only its words are"
                + " indexed. Search it with [match] or [match_phrase], or add [" + path + KEYWORD_SUFFIX
                + "] to the topic setting chronik.search.fields.");
    }

    /// For error messages.
    public String typeName() {
        if (hasNumbers()) return "numbers";
        if (has(FieldKind.DATE)) return "dates";
        if (has(FieldKind.BOOLEAN)) return "booleans";
        return has(FieldKind.VECTOR) ? "vectors" : "strings";
    }
}
