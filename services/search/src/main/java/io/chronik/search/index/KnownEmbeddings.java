package io.chronik.search.index;

import io.chronik.base.Digests;
import io.chronik.search.mapping.FieldKind;
import io.chronik.search.protocol.IndexSpec;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.FloatVectorValues;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.KnnVectorValues;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/// The embeddings of an index that is being rebuilt, by the hash of their texts. The files have been deleted, and stay
/// readable until this is closed. Not thread-safe.
final class KnownEmbeddings implements Closeable {
    private static final String TEXT_HASH = "embedded";
    private static final int HASH_BYTES = 16;

    private @Nullable DirectoryReader reader;
    private String field = "";

    /// Lets the next index find the document's vector.
    static IndexableField field(String text) {
        return new StringField(TEXT_HASH, hash(text), Field.Store.NO);
    }

    /// Keeps the reader open if the vectors of `old` are those that an index of `spec` would get from `model`.
    void adopt(DirectoryReader oldReader, Checkpoint old, IndexSpec spec, String model) {
        if (!IndexAssignment.isEmbedded(old.spec()) || !IndexAssignment.isEmbedded(spec)) return;
        IndexSpec.Vectors before = old.spec().vectors().orElseThrow();
        // Some similarities store the vectors normalized.
        if (!old.model().equals(model)
                || !before.similarity().equals(spec.vectors().orElseThrow().similarity())) return;
        oldReader.incRef();
        reader = oldReader;
        field = FieldKind.VECTOR.luceneName(before.field());
    }

    float @Nullable [] find(String text) throws IOException {
        if (reader == null || text.isEmpty()) return null;
        Term term = new Term(TEXT_HASH, hash(text));
        for (LeafReaderContext segment : reader.leaves()) {
            PostingsEnum docs = segment.reader().postings(term, PostingsEnum.NONE);
            FloatVectorValues vectors = docs == null ? null : segment.reader().getFloatVectorValues(field);
            if (docs == null || vectors == null) continue;
            int doc = docs.nextDoc();
            KnnVectorValues.DocIndexIterator iterator = vectors.iterator();
            if (iterator.advance(doc) == doc)
                return vectors.vectorValue(iterator.index()).clone();
        }
        return null;
    }

    private static BytesRef hash(String text) {
        return new BytesRef(Digests.sha256().digest(text.getBytes(StandardCharsets.UTF_8)), 0, HASH_BYTES);
    }

    @Override
    public void close() throws IOException {
        DirectoryReader open = reader;
        reader = null;
        if (open != null) open.decRef();
    }
}
