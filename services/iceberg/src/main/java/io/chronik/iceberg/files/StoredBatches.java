package io.chronik.iceberg.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.record.PartitionSource;
import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.schema.RecordPart;
import io.chronik.base.Cap;
import io.chronik.iceberg.columns.Columns;
import io.chronik.schemas.DataType;
import io.chronik.sql.table.columns.ValueSchema;
import io.chronik.sql.table.scan.RecordTexts;
import io.chronik.sql.table.scan.TopicSchemas;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/// Turns rows back into records, so that they pass through the same decoder as those of the log.
final class StoredBatches implements Batches {
    private static final Cap BATCH_BYTES = Cap.of("iceberg.batch.bytes", 1 << 20, 1);
    private static final Cap BATCH_ROWS = Cap.of("iceberg.batch.rows", 2_048, 1);

    private record Row(
            int partition,
            long offset,
            @Nullable String key,
            @Nullable String headers,
            String error,
            long timestampMs,
            @Nullable String shown,
            String typed,
            boolean isTombstone,
            @Nullable String format,
            @Nullable String nulls) {}

    private final ResultSet result;
    private final Columns table;
    private final Columns renamed;
    private final SchemaChanges changes;
    private final boolean decodesKeys;
    private boolean hasMore = true;

    /// @param result of [#select]
    StoredBatches(ResultSet result, Columns table, Columns target, SchemaChanges changes, boolean decodesKeys) {
        this.decodesKeys = decodesKeys;
        renamed = table.withMembersOf(target);
        this.table = table;
        this.changes = changes;
        this.result = result;
    }

    static String select(String rows, Columns table) {
        String origin = table.origins().isPresent()
                ? "_tombstone, _format, _nulls"
                : "_value IS NULL, CASE WHEN _value IS NOT NULL AND " + RowErrors.IS_UNDECODABLE_SQL
                        + " IS NOT TRUE THEN 'json' END, NULL::VARCHAR";
        return """
                SELECT _kafka_partition, _offset, _key, to_json(_headers)::VARCHAR, coalesce(_error, ''),
                    coalesce(epoch_ms(_timestamp), -1), coalesce(_raw, encode(_value)), %s,
                    coalesce(_raw_key, encode(_key)), CASE WHEN _raw IS NOT NULL THEN _value END, %s, %s, %s
                FROM (%s)""".formatted(
                        idHeader(RecordPart.VALUE), ColumnJson.select(table), origin, idHeader(RecordPart.KEY), rows);
    }

    static String idHeader(RecordPart part) {
        return "CASE WHEN starts_with(%1$s, '\\x') THEN TRY_CAST(%1$s AS BLOB) ELSE encode(%1$s) END"
                .formatted("_headers['" + part.header() + "']");
    }

    /// The text that SQL has for a stored key now.
    static byte @Nullable [] keyText(byte[] key, byte @Nullable [] idHeader, TopicSchemas schemas) {
        Header[] headers = Stream.ofNullable(idHeader)
                .map(id -> new RecordHeader(RecordPart.KEY.header(), id))
                .toArray(Header[]::new);
        CommittedRecords record = cursorOver(List.of(new SimpleRecord(0, key, null, headers)));
        return record.next() ? RecordTexts.key(record, schemas) : null;
    }

    private static CommittedRecords cursorOver(List<SimpleRecord> records) {
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, records.toArray(SimpleRecord[]::new));
        return new CommittedRecords(
                "the table", new PartitionRange(0, 0, records.size()), new PartitionSource.Chunk(batch, List.of(), 0));
    }

    @Override
    public synchronized @Nullable Batch next() {
        List<Row> rows = new ArrayList<>();
        List<SimpleRecord> records = new ArrayList<>();
        try {
            for (long bytes = 0; hasMore && !BATCH_BYTES.isReachedBy(bytes) && !BATCH_ROWS.isReachedBy(rows.size()); ) {
                hasMore = result.next();
                if (!hasMore) break;
                rows.add(new Row(
                        result.getInt(1),
                        result.getLong(2),
                        result.getString(3),
                        result.getString(4),
                        result.getString(5),
                        result.getLong(6),
                        result.getString(10),
                        result.getString(11),
                        result.getBoolean(12),
                        result.getString(13),
                        result.getString(14)));
                byte[] value = result.getBytes(7);
                Header[] headers = Stream.of(
                                new RecordHeader(RecordPart.VALUE.header(), result.getBytes(8)),
                                new RecordHeader(RecordPart.KEY.header(), result.getBytes(15)))
                        .filter(header -> header.value() != null)
                        .toArray(Header[]::new);
                records.add(new SimpleRecord(0, result.getBytes(9), value, headers));
                bytes += rows.getLast().typed().length() + (value == null ? 0L : value.length);
            }
        } catch (SQLException e) {
            throw Database.failure(e);
        }
        if (rows.isEmpty()) return null;
        return new Stored(
                cursorOver(records), rows, new ColumnJson(table), new ColumnJson(renamed), changes, decodesKeys);
    }

    private record Stored(
            CommittedRecords record,
            List<Row> rows,
            ColumnJson columns,
            ColumnJson renamed,
            SchemaChanges changes,
            boolean decodesKeys)
            implements Batch, StoredRow {
        private Row row() {
            return rows.get((int) record.offset());
        }

        @Override
        public boolean next() {
            return record.next();
        }

        @Override
        public int partition() {
            return row().partition();
        }

        @Override
        public long offset() {
            return row().offset();
        }

        @Override
        public long timestampMs() {
            return row().timestampMs();
        }

        @Override
        public byte @Nullable [] key(TopicSchemas schemas) {
            return decodesKeys ? RecordTexts.key(record, schemas) : utf8(row().key());
        }

        @Override
        public byte @Nullable [] headers() {
            return utf8(row().headers());
        }

        @Override
        public StoredRow stored() {
            return this;
        }

        @Override
        public String error() {
            return row().error();
        }

        @Override
        public byte @Nullable [] shown() {
            return row().shown() == null ? RecordTexts.value(record) : utf8(row().shown());
        }

        @Override
        public boolean isTombstone() {
            return row().isTombstone();
        }

        @Override
        public boolean hasFormerColumns() {
            String format = row().format();
            return row().shown() == null && format != null && new ValueFormat(format).isBinary();
        }

        @Override
        public @Nullable Restored restore() {
            Row row = row();
            if (row.format() == null) return null;
            ValueFormat format = new ValueFormat(row.format());
            byte[] json = columns.restore(
                    row.typed().getBytes(UTF_8), utf8(row.nulls()), format.isJson() && record.valueLength() < 0);
            String former = new String(json, UTF_8);
            Optional<SchemaChanges.Change> change = changes.of(format).filter(found -> found.appliesTo(former));
            Optional<String> lost = Optional.empty();
            if (change.isPresent()) {
                String changed = change.get().form().apply(former);
                if (change.get().losesValues(former, changed)) lost = Optional.of(former);
                json = changed.getBytes(UTF_8);
            } else if (format.isBinary() || (format.equals(ValueFormat.JSON) && row.shown() != null)) {
                // Without its schema, each value stays in its column. An earlier release has recorded no formats.
                json = renamed.restore(row.typed().getBytes(UTF_8), null, false);
            }
            ValueSchema schema = change.map(SchemaChanges.Change::schema).orElse(ValueSchema.NONE);
            boolean hasFields = change.isPresent() ? !(schema.type() instanceof DataType.MapOf) : columns.hasFields();
            return new Restored(
                    new TypedValue(format, schema, hasFields && json[0] == '{', json, 0, json.length), lost);
        }

        private static byte @Nullable [] utf8(@Nullable String text) {
            return text == null ? null : text.getBytes(UTF_8);
        }
    }
}
