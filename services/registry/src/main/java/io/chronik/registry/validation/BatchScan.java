package io.chronik.registry.validation;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.batch.RecordReader;
import io.chronik.log.batch.RecordReader.UnreadableBatchException;
import io.chronik.metadata.config.SchemaValidationConfig;
import io.chronik.metadata.config.SchemaValidationConfig.Level;
import io.chronik.registry.api.CachingSchemaParser;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.validation.FieldCheck.Requirement;
import io.chronik.schemas.wire.WireFormat;
import java.nio.ByteBuffer;
import java.util.List;

/// Reads a batch once, and checks each record's key and value. Immutable.
final class BatchScan {
    /// The limit on a compressed key or value whose payload is validated, which must be in memory as a whole.
    static final int MAX_FIELD_BYTES = 16 << 20;

    /// Enough for a schema id and the longest message indexes.
    private static final int ID_BYTES = 1024;

    /// How much decompressed data a scan takes on. A batch that exceeds one effort is tried again with the next.
    enum Effort {
        /// The limits on an event loop.
        QUICK(256 << 10, 256 << 10, ID_BYTES),
        ORDINARY(16 << 20, 4 << 20, 1 << 20),
        /// The limits for one batch at a time, which bounds the memory.
        LARGE(256 << 20, 64 << 20, MAX_FIELD_BYTES);

        private final int batchBytes;
        private final int snappyBlockBytes;
        private final int fieldBytes;

        Effort(int batchBytes, int snappyBlockBytes, int fieldBytes) {
            this.batchBytes = batchBytes;
            this.snappyBlockBytes = snappyBlockBytes;
            this.fieldBytes = fieldBytes;
        }
    }

    private static final List<ByteBuffer> HEADERS = List.of(
            ByteBuffer.wrap(WireFormat.KEY_HEADER.getBytes(UTF_8)),
            ByteBuffer.wrap(WireFormat.VALUE_HEADER.getBytes(UTF_8)));
    private static final int KEY_HEADER = 0;
    private static final int VALUE_HEADER = 1;

    private final Requirement keys;
    private final Requirement values;
    private final CachingSchemaParser parsedSchemas;
    private final boolean readsPayloads;

    BatchScan(SchemaValidationConfig config, CachingSchemaParser parsedSchemas) {
        this.keys = Requirement.of(config.key());
        this.values = Requirement.of(config.value());
        this.parsedSchemas = parsedSchemas;
        this.readsPayloads =
                config.key().level() == Level.PAYLOAD || config.value().level() == Level.PAYLOAD;
    }

    /// Whether the batch is certainly valid, as far as an event loop can afford to find out: it parses no schema,
    /// searches few versions, decompresses little, and stops at the first violation.
    boolean passesQuickly(ByteBuffer batch, RegistryState state) {
        return keys.isQuick(state)
                && values.isQuick(state)
                && scan(batch, state, Effort.QUICK).isEmpty();
    }

    BatchFindings scan(ByteBuffer batch, RegistryState state, Effort effort) {
        Caps caps = new Caps(Integer.MAX_VALUE, effort.batchBytes, effort.snappyBlockBytes);
        int keptBytes = readsPayloads ? effort.fieldBytes : ID_BYTES;
        FieldCheck key = new FieldCheck(keys, state, parsedSchemas);
        FieldCheck value = new FieldCheck(values, state, parsedSchemas);
        BatchFindings findings = new BatchFindings();
        int count = BatchHeader.recordCount(batch, batch.position());
        int index = 0;
        try (RecordReader reader = RecordReader.over(batch, caps, keptBytes, HEADERS)) {
            for (; index < count; index++) {
                findings.onRecord();
                reader.next();
                Violation violation = key.check(reader.key(), reader.header(KEY_HEADER));
                if (violation == null) violation = value.check(reader.value(), reader.header(VALUE_HEADER));
                if (violation == null) continue;
                findings.add(index, violation);
                if (effort == Effort.QUICK) break;
            }
        } catch (UnreadableBatchException unreadable) {
            findings.add(
                    index,
                    new Violation(
                            FailureReason.UNREADABLE_BATCH,
                            () -> "The batch cannot be read for validation: " + unreadable.getMessage() + "."));
        }
        return findings;
    }
}
