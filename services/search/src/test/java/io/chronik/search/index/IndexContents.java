package io.chronik.search.index;

import io.chronik.search.mapping.FieldKind;
import io.chronik.search.mapping.RecordAddress;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.SortedNumericDocValues;
import org.apache.lucene.util.Bits;

final class IndexContents {
    private IndexContents() {}

    /// Each live document as `PARTITION:OFFSET=ID`, sorted as text. The id is -1 if the record has no such field.
    static List<String> of(IndexReader reader) throws IOException {
        List<String> documents = new ArrayList<>();
        for (LeafReaderContext leaf : reader.leaves()) {
            Bits live = leaf.reader().getLiveDocs();
            SortedNumericDocValues ids = DocValues.getSortedNumeric(leaf.reader(), FieldKind.LONG.luceneName("id"));
            for (int doc = 0; doc < leaf.reader().maxDoc(); doc++) {
                if (live != null && !live.get(doc)) continue;
                RecordAddress address = RecordAddress.of(reader, leaf.docBase + doc);
                documents.add(address.partition() + ":" + address.offset() + "="
                        + (ids.advanceExact(doc) ? ids.nextValue() : -1));
            }
        }
        return documents.stream().sorted().toList();
    }
}
