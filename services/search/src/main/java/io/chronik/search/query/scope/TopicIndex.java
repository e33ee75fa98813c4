package io.chronik.search.query.scope;

import io.chronik.search.mapping.IndexView;
import java.util.List;
import org.apache.lucene.search.IndexSearcher;

/// One topic of a [SearchScope].
///
/// @param docBase the number that the searcher's first document has in the scope
public record TopicIndex(IndexView view, IndexSearcher searcher, int docBase, Coverage coverage) {
    /// A field that the request names.
    public FieldRef field(String name) {
        FieldRef field = knownField(name);
        coverage.onField(field);
        return field;
    }

    /// A field that was taken from the mapping.
    public FieldRef knownField(String name) {
        return FieldRef.resolve(name, List.of(view.mapping()));
    }
}
