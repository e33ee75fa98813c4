package io.chronik.search.index;

import io.chronik.admin.scan.RecordCursor;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.base.Digests;
import io.chronik.protocol.Failure;
import io.chronik.schemas.connect.ConnectDeletes;
import io.chronik.search.mapping.Gap;
import io.chronik.search.mapping.MappedRecord;
import io.chronik.search.mapping.Mapping;
import io.chronik.search.mapping.RecordAddress;
import io.chronik.search.mapping.RecordMapper;
import io.chronik.search.mapping.RecordText;
import io.chronik.search.mapping.VectorField;
import io.chronik.search.protocol.IndexSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;
import org.apache.lucene.util.BytesRef;
import org.jspecify.annotations.Nullable;

/// Writes records to an index as documents. Only [#mapping] and [#vectors] are thread-safe.
final class DocumentWriter {
    /// Longer keys are identified by their SHA-256 hash.
    private static final int MAX_PLAIN_KEY_BYTES = 64;

    /// The terms of one document must fit into the heap.
    private static final int MAX_RECORD_BYTES = 4 << 20;

    /// A record that is ready to be written, except for its embedding.
    ///
    /// @param identity null unless the record replaces earlier ones with its key
    /// @param mapped null for a delete in a compacted topic
    /// @param knownEmbedding null unless the previous index had one for the text
    @SuppressWarnings("ArrayRecordComponent") // Never compared.
    record Change(
            long offset,
            @Nullable BytesRef identity,
            @Nullable MappedRecord mapped,
            boolean isUndecodable,
            float @Nullable [] knownEmbedding) {
        /// Empty unless the endpoint is needed.
        String embeddedText() {
            return mapped == null || knownEmbedding != null ? "" : mapped.embeddedText();
        }
    }

    private final IndexSpec spec;
    private final IndexStore store;
    private final RecordMapper mapper;
    private final SchemaBases bases;
    private volatile @Nullable VectorField vectors;

    DocumentWriter(IndexStore store) {
        Checkpoint checkpoint = store.committed();
        this.store = store;
        spec = checkpoint.spec();
        bases = new SchemaBases(checkpoint.bases());
        mapper = new RecordMapper(spec, checkpoint.mapping());
        vectors = spec.vectors()
                .map(given -> new VectorField(given.field(), checkpoint.dimensions(), given.similarity()))
                .orElse(null);
    }

    Mapping mapping() {
        return mapper.mapping();
    }

    Optional<VectorField> vectors() {
        return Optional.ofNullable(vectors);
    }

    SchemaBases bases() {
        return bases;
    }

    int dimensions() {
        return vectors().map(VectorField::dimensions).orElse(0);
    }

    /// @throws Failure if the record's schema cannot be looked up now
    Change prepare(RecordCursor record, RecordDecoder decoder) throws IOException {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        BytesRef identity = spec.isCompacted() && key != null ? identity(record.partition(), key) : null;
        if (identity != null && value == null) return new Change(record.offset(), identity, null, false, null);
        boolean isTooLarge = record.keyLength() + record.valueLength() > MAX_RECORD_BYTES;
        RecordText text = isTooLarge
                ? new RecordText(null, null, true, List.of())
                : RecordText.typed(decoder, spec.topic(), key, value, record.headers());
        var address = new RecordAddress(record.partition(), record.offset());
        text.basis().ifPresent(basis -> bases.add(basis, decoder));
        String typed = text.value();
        if (identity != null && typed != null && ConnectDeletes.isDelete(typed))
            return new Change(record.offset(), identity, null, false, null);
        MappedRecord mapped = mapper.map(address, record.timestampMs(), text);
        return new Change(
                record.offset(),
                identity,
                mapped,
                text.isUndecodable(),
                store.knownEmbeddings().find(mapped.embeddedText()));
    }

    /// @param embedding null unless the record has a text to embed
    Defects write(Change change, float @Nullable [] embedding) throws IOException {
        MappedRecord mapped = change.mapped();
        BytesRef identity = change.identity();
        if (mapped == null) {
            if (identity != null) store.delete(identity);
            return Defects.NONE;
        }
        float[] vector = embedding == null ? change.knownEmbedding() : embedding;
        if (vector == null) vector = mapped.vector();
        boolean isRejected = vector != null && !addVector(vector, mapped);
        if (isRejected) mapped.fields().add(Gap.REJECTED_VECTOR.field(""));
        if (identity == null) store.add(mapped.fields());
        else store.replace(identity, mapped.fields());
        return new Defects(change.isUndecodable() ? 1 : 0, mapped.skippedFields(), isRejected ? 1 : 0);
    }

    private boolean addVector(float[] vector, MappedRecord mapped) {
        VectorField field = vectors;
        if (field == null || field.defect(vector).isPresent()) return false;
        if (field.dimensions() == 0) vectors = new VectorField(field.path(), vector.length, field.similarity());
        mapped.fields().add(field.field(vector));
        if (!mapped.embeddedText().isEmpty()) mapped.fields().add(KnownEmbeddings.field(mapped.embeddedText()));
        return true;
    }

    private static BytesRef identity(int partition, ByteBuffer key) {
        boolean isHashed = key.remaining() > MAX_PLAIN_KEY_BYTES;
        ByteBuffer name = isHashed ? sha256(key) : key.duplicate();
        return new BytesRef(ByteBuffer.allocate(Integer.BYTES + name.remaining())
                .putInt(isHashed ? ~partition : partition)
                .put(name)
                .array());
    }

    private static ByteBuffer sha256(ByteBuffer bytes) {
        MessageDigest digest = Digests.sha256();
        digest.update(bytes.duplicate());
        return ByteBuffer.wrap(digest.digest());
    }
}
