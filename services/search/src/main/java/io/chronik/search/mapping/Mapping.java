package io.chronik.search.mapping;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;

/// The fields of an index. A path has dots between the names of nested objects, and ignores arrays.
///
/// @param fields the kinds of values that each path has had
/// @param prosePaths the text fields that have no keyword, because they hold thousands of different sentences
/// @param fractionalPaths the fields that have had a `DOUBLE` or `DECIMAL` which is not a small integer such as `1.0`
/// @param copiedPaths the fields whose values have all been copies of those below [#PAYLOAD]
public record Mapping(
        SortedMap<String, Set<FieldKind>> fields,
        Set<String> prosePaths,
        Set<String> fractionalPaths,
        Set<String> copiedPaths) {
    /// Every document has one `LONG`.
    public static final String PARTITION = "_partition";
    /// Every document has one `LONG`.
    public static final String OFFSET = "_offset";
    /// A `DATE`.
    public static final String TIMESTAMP = "_timestamp";
    /// `TEXT` and `KEYWORD`.
    public static final String KEY = "_key";
    /// A value that is not a JSON object.
    public static final String VALUE = "_value";
    /// The header `x` has the path `_headers.x`.
    public static final String HEADERS = "_headers";
    /// The start of the paths in an envelope of Kafka Connect. Its fields are also indexed without it.
    public static final String PAYLOAD = "payload.";

    /// The `TEXT` of the fields that exceed the limits.
    public static final String OVERFLOW = "_overflow";

    public static final Mapping EMPTY = new Mapping(Collections.emptySortedMap(), Set.of(), Set.of(), Set.of());

    /// A longer string has no keyword. This is Elasticsearch's `ignore_above`.
    public static final int MAX_KEYWORD_CHARS = 256;

    /// Empty for an unknown path.
    public Set<FieldKind> kinds(String path) {
        return fields.getOrDefault(path, Set.of());
    }

    public boolean has(String path, FieldKind kind) {
        return kinds(path).contains(kind);
    }

    /// The paths in alphabetical order.
    public List<String> paths(FieldKind kind) {
        return fields.keySet().stream().filter(path -> has(path, kind)).toList();
    }
}
