package io.chronik.search.index;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.protocol.Failure;
import io.chronik.schemas.connect.ConnectDeletes;
import io.chronik.search.mapping.Gap;
import io.chronik.search.mapping.LastRecordOfKey;
import io.chronik.search.mapping.MappedRecord;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.RecordAddress;
import io.chronik.search.mapping.RecordMapper;
import io.chronik.search.mapping.RecordText;
import io.chronik.search.mapping.VectorField;
import io.chronik.search.protocol.IndexSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/// Writes records to an index as documents. Only its accessors are thread-safe.
final class DocumentWriter {
    /// The terms of one document must fit into the heap.
    private static final int MAX_RECORD_BYTES = 4 << 20;

    /// See [LastRecordOfKey].
    record Identity(BytesRef hash, long encoding) {}

    /// A record that is ready to be written, except for its embedding.
    ///
    /// @param identity null unless the record replaces earlier ones with its key
    /// @param mapped null for a delete in a compacted topic, and for a record there that has no key
    /// @param knownEmbedding null unless the previous index had one for the text
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Change(
            RecordAddress address,
            long timestampMs,
            @Nullable Identity identity,
            @Nullable MappedRecord mapped,
            boolean isUndecodable,
            float @Nullable [] knownEmbedding) {
        LastRecordOfKey entry(Identity key, LastRecordOfKey.State state) {
            return new LastRecordOfKey(address.partition(), key.encoding(), address.offset(), timestampMs, state);
        }

        /// Empty unless the endpoint is needed.
        String embeddedText() {
            return mapped == null || knownEmbedding != null ? "" : mapped.embeddedText();
        }
    }

    private final IndexSpec spec;
    private final IndexStore store;
    private final RecordMapper mapper;
    private final LatestRecords latest;
    private final IndexSchemas schemas;
    private volatile @Nullable VectorField vectors;
    private volatile long transactionMs = Long.MIN_VALUE / 2;

    DocumentWriter(IndexStore store) {
        this(store, IndexSchemas.Stored.NONE);
    }

    /// @param inherited what an empty index starts with
    DocumentWriter(IndexStore store, IndexSchemas.Stored inherited) {
        Checkpoint checkpoint = store.committed();
        this.store = store;
        spec = checkpoint.spec();
        schemas = new IndexSchemas(spec, checkpoint.schemas().orElse(inherited));
        mapper = new RecordMapper(schemas.namedFields(), checkpoint.mapping(), checkpoint.unmatched());
        latest = new LatestRecords(store, mapper, schemas.hasKeySchemas());
        vectors = schemas.namedFields().vectors(checkpoint.dimensions()).orElse(null);
    }

    List<String> unmatched() {
        return mapper.unmatched();
    }

    Mapping mapping() {
        return mapper.mapping();
    }

    Optional<VectorField> vectors() {
        return Optional.ofNullable(vectors);
    }

    /// Call it before the records of a transaction are written.
    void onTransaction(long nowMs) {
        transactionMs = nowMs;
    }

    /// When the index last got records of a transaction.
    long transactionMs() {
        return transactionMs;
    }

    LatestRecords latest() {
        return latest;
    }

    IndexSchemas schemas() {
        return schemas;
    }

    int dimensions() {
        return vectors().map(VectorField::dimensions).orElse(0);
    }

    /// @param decoder from [IndexSchemas#watch]
    /// @throws Failure if the record's schema cannot be looked up now
    Change prepare(CommittedRecords record, RecordDecoder decoder) throws IOException {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        var address = new RecordAddress(record.partition(), record.offset());
        long timestampMs = Math.max(-1, record.timestampMs());
        Identity identity = spec.isCompacted() && key != null ? identityOf(key, record, decoder) : null;
        // A record without a key is from before compaction, which drops it. `latest.TOPIC` lacks it too.
        if (spec.isCompacted() && (key == null || value == null))
            return new Change(address, timestampMs, identity, null, false, null);
        boolean isTooLarge = record.keyLength() + record.valueLength() > MAX_RECORD_BYTES;
        RecordText text = isTooLarge
                ? new RecordText(null, null, true, List.of())
                : RecordText.typed(decoder, spec.topic(), key, value, record.headers());
        text.basis().ifPresent(basis -> schemas.onSubject(basis.subject()));
        String typed = text.value();
        if (identity != null && typed != null && ConnectDeletes.isDelete(typed))
            return new Change(address, timestampMs, identity, null, false, null);
        MappedRecord mapped = mapper.map(address, timestampMs, text);
        return new Change(
                address,
                timestampMs,
                identity,
                mapped,
                text.isUndecodable(),
                store.previous().embeddings().find(mapped.embeddedText()));
    }

    private Identity identityOf(ByteBuffer key, CommittedRecords record, RecordDecoder decoder) {
        byte[] text = RecordText.keyIdentity(decoder, spec.topic(), key, record.headers());
        return new Identity(LastRecordOfKey.hash(text), LastRecordOfKey.encodingOf(Utils.toArray(key), text));
    }

    /// @param embedding null unless the record has a text to embed
    Defects write(Change change, float @Nullable [] embedding) throws IOException {
        MappedRecord mapped = change.mapped();
        Identity identity = change.identity();
        if (mapped == null) {
            if (identity != null)
                latest.put(identity.hash(), change.entry(identity, LastRecordOfKey.State.DELETE), List.of());
            return Defects.NONE;
        }
        float[] vector = embedding == null ? change.knownEmbedding() : embedding;
        if (vector == null) vector = mapped.vector();
        boolean isRejected = vector != null && !addVector(vector, mapped);
        if (isRejected) mapped.fields().add(Gap.REJECTED_VECTOR.field(""));
        if (identity == null) store.add(mapped.fields());
        else latest.put(identity.hash(), change.entry(identity, LastRecordOfKey.State.SHOWN), mapped.fields());
        return new Defects(change.isUndecodable() ? 1 : 0, mapped.skippedFields(), isRejected ? 1 : 0);
    }

    /// Deletes the documents of the range, except those with the offsets `kept`.
    void delete(PartitionRange range, long... kept) throws IOException {
        if (range.isEmpty()) return;
        store.delete(range, kept);
        if (spec.isCompacted()) latest.onRemoved();
    }

    private boolean addVector(float[] vector, MappedRecord mapped) {
        VectorField field = vectors;
        if (field == null || field.defect(vector).isPresent()) return false;
        if (field.dimensions() == 0) vectors = new VectorField(field.path(), vector.length, field.similarity());
        mapped.fields().add(field.field(vector));
        if (!mapped.embeddedText().isEmpty()) mapped.fields().add(KnownEmbeddings.field(mapped.embeddedText()));
        return true;
    }
}
