package io.chronik.iceberg.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.record.PartitionSource;
import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.RecordCursor;
import io.chronik.admin.schema.RecordPart;
import io.chronik.base.Cap;
import io.chronik.sql.table.scan.TopicSchemas;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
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
            @Nullable String error,
            long timestampMs) {}

    private final ResultSet result;
    private boolean hasMore = true;

    /// @param result of [#select]
    StoredBatches(ResultSet result) {
        this.result = result;
    }

    static String select(String rows) {
        return """
                SELECT _kafka_partition, _offset, _key, to_json(_headers)::VARCHAR, _error,
                    coalesce(epoch_ms(_timestamp), -1), coalesce(_raw, encode(_value)),
                    CASE WHEN starts_with(id, '\\x') THEN TRY_CAST(id AS BLOB) ELSE encode(id) END,
                    coalesce(_raw_key, encode(_key))
                FROM (SELECT *, _headers['%s'] AS id FROM (%s))""".formatted(RecordPart.VALUE.header(), rows);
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
                        result.getLong(6)));
                byte[] value = result.getBytes(7);
                byte[] schemaId = result.getBytes(8);
                Header[] headers = schemaId == null
                        ? new Header[0]
                        : new Header[] {new RecordHeader(RecordPart.VALUE.header(), schemaId)};
                records.add(new SimpleRecord(0, result.getBytes(9), value, headers));
                bytes += value == null ? 0 : value.length;
            }
        } catch (SQLException e) {
            throw Database.failure(e);
        }
        if (rows.isEmpty()) return null;
        MemoryRecords batch = MemoryRecords.withRecords(Compression.NONE, records.toArray(SimpleRecord[]::new));
        return new Stored(
                new RecordCursor(
                        "the table",
                        new OffsetRange(0, 0, rows.size()),
                        new PartitionSource.Chunk(batch, List.of(), 0)),
                rows);
    }

    private record Stored(RecordCursor record, List<Row> rows) implements Batch {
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
            return utf8(row().key());
        }

        @Override
        public byte @Nullable [] headers() {
            return utf8(row().headers());
        }

        @Override
        public @Nullable String formerError() {
            return row().error();
        }

        private static byte @Nullable [] utf8(@Nullable String text) {
            return text == null ? null : text.getBytes(UTF_8);
        }
    }
}
