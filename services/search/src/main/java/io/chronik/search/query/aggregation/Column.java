package io.chronik.search.query.aggregation;

import io.chronik.search.query.scope.SearchScope;
import io.chronik.search.query.scope.SegmentValues;
import io.chronik.search.query.scope.ValueType;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.IntSupplier;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;

/// The values of one type that a field has, in all topics of a search. Each is a `long` of the value's order.
sealed class Column permits KeywordColumn {
    private static final int DOCS_PER_CHECK = 16_384;

    final SearchScope scope;
    final String path;

    private final ValueType type;
    private final Optional<Long> missing;

    interface Visitor {
        /// Gets the documents in ascending order, and the values of each in ascending order.
        void visit(int doc, long value);
    }

    /// @param missing the value of documents that have none
    Column(SearchScope scope, String path, ValueType type, Optional<Long> missing) {
        this.scope = scope;
        this.path = path;
        this.type = type;
        this.missing = missing;
    }

    final ValueType type() {
        return type;
    }

    void forEach(DocSet docs, Visitor visitor) throws IOException {
        scan(docs, missing, _ -> visitor);
    }

    /// Every value is from 0 to below this limit; 0 if there is no such limit.
    int denseLimit() throws IOException {
        return 0;
    }

    /// The value as the `key` of a bucket.
    Object key(long value) throws IOException {
        return type == ValueType.DOUBLE ? (Object) type.toDouble(value) : (Object) value;
    }

    /// Visits the values as each segment has them.
    ///
    /// @param absent is visited for a document without a value
    final void scan(DocSet docs, Optional<Long> absent, Function<LeafReaderContext, Visitor> visitors)
            throws IOException {
        List<LeafReaderContext> segments = scope.reader().leaves();
        IntSupplier iterator = docs.iterator();
        int visited = 0;
        for (int doc = iterator.getAsInt(); doc != Integer.MAX_VALUE; ) {
            LeafReaderContext segment = segments.get(ReaderUtil.subIndex(doc, segments));
            SegmentValues values = new SegmentValues(segment.reader(), path, type);
            Visitor visitor = visitors.apply(segment);
            for (int end = segment.docBase + segment.reader().maxDoc(); doc < end; doc = iterator.getAsInt()) {
                if (++visited % DOCS_PER_CHECK == 0) scope.deadline().check();
                int count = values.read(doc - segment.docBase);
                if (count == 0 && absent.isPresent()) visitor.visit(doc, absent.get());
                for (int i = 0; i < count; i++) visitor.visit(doc, values.get(i));
            }
        }
    }
}
