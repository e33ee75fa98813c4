package io.chronik.search.mapping;

import java.io.IOException;
import org.apache.lucene.index.CorruptIndexException;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.ReaderUtil;
import org.apache.lucene.index.SortedNumericDocValues;

/// Where a document's record is in the log.
public record RecordAddress(int partition, long offset) {
    /// @param doc a document id of `reader`
    public static RecordAddress of(IndexReader reader, int doc) throws IOException {
        LeafReaderContext leaf = reader.leaves().get(ReaderUtil.subIndex(doc, reader.leaves()));
        return new RecordAddress((int) value(leaf, Mapping.PARTITION, doc), value(leaf, Mapping.OFFSET, doc));
    }

    private static long value(LeafReaderContext leaf, String path, int doc) throws IOException {
        SortedNumericDocValues values = DocValues.getSortedNumeric(leaf.reader(), FieldKind.LONG.luceneName(path));
        if (!values.advanceExact(doc - leaf.docBase)) throw new CorruptIndexException("no " + path, leaf.toString());
        return values.nextValue();
    }
}
