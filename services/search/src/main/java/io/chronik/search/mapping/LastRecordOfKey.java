package io.chronik.search.mapping;

import io.chronik.admin.scan.RecordKeys;
import io.chronik.base.Digests;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.lucene.document.BinaryDocValuesField;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.NumericDocValuesField;
import org.apache.lucene.document.StringField;
import org.apache.lucene.index.BinaryDocValues;
import org.apache.lucene.index.DocValues;
import org.apache.lucene.index.IndexReader;
import org.apache.lucene.index.IndexableField;
import org.apache.lucene.index.LeafReaderContext;
import org.apache.lucene.index.PostingsEnum;
import org.apache.lucene.index.Term;
import org.apache.lucene.index.Terms;
import org.apache.lucene.index.TermsEnum;
import org.apache.lucene.search.DocIdSetIterator;
import org.apache.lucene.util.Bits;
import org.apache.lucene.util.BytesRef;
import org.apache.lucene.util.IOConsumer;
import org.apache.lucene.util.StringHelper;

/// The last record of a key in one partition of a compacted topic. Unless it is [State#SHOWN], its document is a
/// marker, which has only the key's hash and the record's address and timestamp, and which searches do not see.
///
/// @param encoding tells apart the bytes that have the key's text, as compaction does. See [#encodingOf].
public record LastRecordOfKey(int partition, long encoding, long offset, long timestampMs, State state)
        implements RecordKeys.Last {
    /// The doc values that only markers have.
    static final String MARKER = "marker";

    /// The encoding of a key without a schema.
    public static final long PLAIN = 0;

    private static final String TERM = "key";
    private static final String SHADOWED_KEY = "shadowed";
    private static final int HASH_BYTES = 16;
    private static final int PLAIN_TERM_BYTES = HASH_BYTES + Integer.BYTES;

    public enum State {
        SHOWN,
        /// The record deletes its key.
        DELETE,
        /// A record in another partition has precedence.
        SHADOWED
    }

    /// @param text as [RecordKeys] defines it
    public static BytesRef hash(byte[] text) {
        return new BytesRef(Arrays.copyOf(Digests.sha256().digest(text), HASH_BYTES));
    }

    /// @param text as [RecordKeys] defines it
    public static long encodingOf(byte[] bytes, byte[] text) {
        if (Arrays.equals(text, RecordKeys.ofBytes(bytes, 0, bytes.length))) return PLAIN;
        return ByteBuffer.wrap(Digests.sha256().digest(bytes)).getLong() | 1;
    }

    /// The entry of the record that [RecordKeys] calls the latest.
    public static LastRecordOfKey latestOf(List<LastRecordOfKey> entries) {
        Map<Integer, LastRecordOfKey> lasts = new HashMap<>();
        for (LastRecordOfKey entry : entries)
            lasts.merge(entry.partition, entry, (one, other) -> one.offset > other.offset ? one : other);
        return Collections.max(lasts.values(), RecordKeys.PRECEDENCE);
    }

    /// Whether compaction keeps only one of the two records.
    public boolean competesWith(LastRecordOfKey other) {
        return partition == other.partition && encoding == other.encoding;
    }

    /// @param reader with its markers
    public static List<LastRecordOfKey> find(IndexReader reader, BytesRef key) throws IOException {
        List<LastRecordOfKey> entries = new ArrayList<>();
        for (LeafReaderContext leaf : reader.leaves()) {
            Terms terms = leaf.reader().terms(TERM);
            TermsEnum found = terms == null ? TermsEnum.EMPTY : terms.iterator();
            if (found.seekCeil(key) == TermsEnum.SeekStatus.END) continue;
            for (BytesRef term = found.term();
                    term != null && StringHelper.startsWith(term, key);
                    term = found.next()) {
                PostingsEnum docs = found.postings(null, PostingsEnum.NONE);
                while (docs.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                    if (isLive(leaf, docs.docID())) entries.add(read(reader, leaf, docs.docID(), term));
                }
            }
        }
        return entries;
    }

    /// Visits the key of each entry that is [State#SHADOWED].
    public static void forEachShadowed(IndexReader reader, IOConsumer<BytesRef> visitor) throws IOException {
        for (LeafReaderContext leaf : reader.leaves()) {
            BinaryDocValues keys = DocValues.getBinary(leaf.reader(), SHADOWED_KEY);
            while (keys.nextDoc() != DocIdSetIterator.NO_MORE_DOCS) {
                if (isLive(leaf, keys.docID())) visitor.accept(keys.binaryValue());
            }
        }
    }

    private static boolean isLive(LeafReaderContext leaf, int doc) {
        Bits live = leaf.reader().getLiveDocs();
        return live == null || live.get(doc);
    }

    private static LastRecordOfKey read(IndexReader reader, LeafReaderContext leaf, int doc, BytesRef term)
            throws IOException {
        long encoding = term.length == PLAIN_TERM_BYTES
                ? PLAIN
                : ByteBuffer.wrap(term.bytes).getLong(term.offset + PLAIN_TERM_BYTES);
        RecordAddress address = RecordAddress.of(reader, leaf.docBase + doc);
        var times = DocValues.getSortedNumeric(leaf.reader(), FieldKind.DATE.luceneName(Mapping.TIMESTAMP));
        var markers = DocValues.getNumeric(leaf.reader(), MARKER);
        State state = State.SHOWN;
        if (markers.advanceExact(doc)) state = markers.longValue() == 1 ? State.SHADOWED : State.DELETE;
        return new LastRecordOfKey(
                address.partition(),
                encoding,
                address.offset(),
                times.advanceExact(doc) ? times.nextValue() : -1,
                state);
    }

    public RecordAddress address() {
        return new RecordAddress(partition, offset);
    }

    public LastRecordOfKey shadowed() {
        return new LastRecordOfKey(partition, encoding, offset, timestampMs, State.SHADOWED);
    }

    /// Identifies the key's bytes within the partition.
    public Term term(BytesRef key) {
        ByteBuffer bytes = ByteBuffer.allocate(PLAIN_TERM_BYTES + (encoding == PLAIN ? 0 : Long.BYTES))
                .put(key.bytes, key.offset, key.length)
                .putInt(partition);
        if (encoding != PLAIN) bytes.putLong(encoding);
        return new Term(TERM, new BytesRef(bytes.array()));
    }

    /// The fields by which [#find] knows the entry, apart from its address and timestamp.
    public List<IndexableField> fields(BytesRef key) {
        var identity = new StringField(TERM, term(key).bytes(), Field.Store.NO);
        return switch (state) {
            case SHOWN -> List.of(identity);
            case DELETE -> List.of(identity, new NumericDocValuesField(MARKER, 0));
            case SHADOWED ->
                List.of(identity, new NumericDocValuesField(MARKER, 1), new BinaryDocValuesField(SHADOWED_KEY, key));
        };
    }
}
