package io.chronik.search.query.ranking;

import io.chronik.search.query.request.Element;
import java.io.IOException;
import org.apache.lucene.index.LeafReader;
import org.jspecify.annotations.Nullable;

/// One entry of `sort`. Within a segment, it gives each document a `long` code, and smaller codes come first.
///
/// A value is a `Long` as [ValueType] represents it, a `BytesRef` for a string, or null if a document has none.
sealed interface SortKey permits FieldSortKey, BuiltInSortKey {

    boolean needsScores();

    /// Reads an entry of `search_after`.
    @Nullable
    Object parse(Element value);

    /// The value as a response shows it.
    @Nullable
    Object print(@Nullable Object value);

    /// Orders two values as their documents are ordered.
    int compare(@Nullable Object left, @Nullable Object right);

    InSegment open(LeafReader segment, String topic) throws IOException;

    interface InSegment {
        /// Starts a pass over some documents in ascending order.
        Codes codes() throws IOException;

        /// The code that a document with this value has or would have.
        long encode(@Nullable Object value) throws IOException;

        @Nullable
        Object decode(long code) throws IOException;

        /// Narrows the lowest and highest possible code of each window of [SegmentSort#WINDOW_DOCS] documents.
        default void bound(long[] lowest, long[] highest) throws IOException {}
    }

    interface Codes {
        long of(int doc, float score) throws IOException;
    }
}
