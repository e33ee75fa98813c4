package io.chronik.search.query.scope;

import io.chronik.search.mapping.ExactNumbers;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.SearchRefused;
import java.io.IOException;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.lucene.index.DocValuesSkipper;
import org.apache.lucene.index.IndexReader;

/// The values that a field name in a request refers to.
///
/// @param name as the request has it; `PATH.keyword` refers to the whole values at the path
/// @param kinds empty if no record has the field
/// @param isProse whether the index keeps no whole strings for the path
/// @param isFractional see [Mapping#fractionalPaths]
public record FieldRef(String name, String path, Set<FieldKind> kinds, boolean isProse, boolean isFractional) {
    public static final String ID = "_id";
    public static final String INDEX = "_index";
    public static final String KEYWORD_SUFFIX = ".keyword";

    static FieldRef resolve(String name, List<Mapping> mappings) {
        boolean isKeyword = name.endsWith(KEYWORD_SUFFIX)
                && mappings.stream().allMatch(mapping -> mapping.kinds(name).isEmpty());
        String path = isKeyword ? name.substring(0, name.length() - KEYWORD_SUFFIX.length()) : name;
        Set<FieldKind> kinds = EnumSet.noneOf(FieldKind.class);
        mappings.forEach(mapping -> kinds.addAll(mapping.kinds(path)));
        if (isKeyword) kinds.removeAll(Set.of(FieldKind.TEXT, FieldKind.VECTOR));
        boolean isProse =
                mappings.stream().anyMatch(mapping -> mapping.prosePaths().contains(path));
        boolean isFractional =
                mappings.stream().anyMatch(mapping -> mapping.fractionalPaths().contains(path));
        FieldRef field = new FieldRef(name, path, kinds, isProse, isFractional);
        if (isKeyword) field.requireWholeStrings();
        return field;
    }

    /// The kinds in which the values may be, if a mapping lists these.
    public static Set<FieldKind> stored(Set<FieldKind> listed) {
        Set<FieldKind> kinds = EnumSet.noneOf(FieldKind.class);
        kinds.addAll(listed);
        if (listed.contains(FieldKind.DOUBLE)) kinds.add(FieldKind.ROUNDED);
        if (listed.contains(FieldKind.DATE)) kinds.add(FieldKind.NANOS);
        return kinds;
    }

    /// Includes deleted documents.
    public int documents(FieldKind kind, IndexReader reader) throws IOException {
        return DocValuesSkipper.globalDocCount(reader, lucene(kind));
    }

    /// Whether a `double` could round one of the field's integers.
    public boolean hasLargeIntegers(IndexReader reader) throws IOException {
        String integers = lucene(FieldKind.LONG);
        return documents(FieldKind.LONG, reader) > 0
                && (DocValuesSkipper.globalMaxValue(reader, integers) > ExactNumbers.MAX_SAFE_INTEGER
                        || DocValuesSkipper.globalMinValue(reader, integers) < -ExactNumbers.MAX_SAFE_INTEGER);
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

    /// Without whole strings, a sort, an aggregation or an exact match would miss records.
    public void requireWholeStrings() {
        if (!isProse) return;
        throw SearchRefused.invalid("The field [" + path + "] holds many different sentences, so only its words are"
                + " indexed. Search it with [match] or [match_phrase], or add [" + path + KEYWORD_SUFFIX
                + "] to the topic setting chronik.search.fields.");
    }

    /// The type's name for error messages.
    public String typeName() {
        if (hasNumbers()) return "numbers";
        if (has(FieldKind.DATE)) return "dates";
        if (has(FieldKind.BOOLEAN)) return "booleans";
        return has(FieldKind.VECTOR) ? "vectors" : "strings";
    }
}
