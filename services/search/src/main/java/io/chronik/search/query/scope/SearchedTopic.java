package io.chronik.search.query.scope;

import io.chronik.search.mapping.IndexView;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.apache.lucene.search.IndexSearcher;

/// One topic of a [SearchScope].
///
/// @param docBase the number that the searcher's first document has in the scope
/// @param comparisons is filled with the type in which each range of the request compares values
public record SearchedTopic(
        IndexView view,
        IndexSearcher searcher,
        int docBase,
        Coverage coverage,
        FieldAccess access,
        Map<Comparison, String> comparisons) {
    public record Comparison(String field, List<String> ends) {}

    /// A field that the request names.
    public FieldRef field(String name) {
        FieldRef field = knownField(name);
        coverage.onField(field);
        return field;
    }

    /// The matches of a pattern that it searches. The results of `sal*` would reveal a name letter by letter, while
    /// those of `*` reveal none.
    public List<String> searchable(String pattern, Collection<String> paths) {
        if (pattern.equals("*") || !pattern.contains("*")) return List.copyOf(paths);
        return paths.stream().filter(access.readable(paths)::contains).toList();
    }

    /// A field that was taken from the mapping.
    public FieldRef knownField(String name) {
        return FieldRef.resolve(name, List.of(view.mapping()));
    }
}
