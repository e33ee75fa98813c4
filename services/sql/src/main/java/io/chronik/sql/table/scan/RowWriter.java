package io.chronik.sql.table.scan;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.RecordCursor;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.scan.ProblemCounter.Problem;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.duckdb.DuckDBDataChunkWriter;

/// Writes records as the rows of a chunk. Not thread-safe.
final class RowWriter {
    /// The end of the year 9999.
    private static final long MAX_TIMESTAMP_MS = 253_402_300_799_999L;

    private final SampledTopic topic;
    private final ScanCounters counters;
    private final boolean hasFields;
    private final ColumnWriter[] columns;
    private final RecordJson json;
    private final List<Problem> undecodable = new ArrayList<>();
    private int count;
    private long textBytes;

    RowWriter(ScanFunction.Scan scan, List<ScanColumn> projected) {
        topic = scan.topic();
        counters = scan.counters();
        hasFields = scan.hasFields();
        List<String> fields = projected.stream()
                .filter(column -> column.origin() == ScanColumn.Origin.FIELD)
                .map(column -> column.member().name())
                .distinct()
                .toList();
        json = new RecordJson(topic.schemas, fields);
        columns = projected.stream()
                .map(column ->
                        new ColumnWriter(column, fields.indexOf(column.member().name()), topic.known.shape))
                .toArray(ColumnWriter[]::new);
    }

    void begin(DuckDBDataChunkWriter chunk) {
        count = 0;
        textBytes = 0;
        for (int i = 0; i < columns.length; i++) columns[i].begin(chunk.vector(i));
    }

    int count() {
        return count;
    }

    /// About how much the rows so far take.
    long textBytes() {
        return textBytes;
    }

    /// Checks every value, so that the count of undecodable records does not depend on the columns of the query.
    void add(RecordCursor record) {
        boolean isTombstone = record.valueLength() < 0;
        boolean isJson = !isTombstone && json.read(record);
        boolean isObject = isJson && json.array()[json.start()] == '{';
        if (!isTombstone && !isObject) checkOther(record, isJson);
        TopicSchemas.Decoded decoded = json.decoded();
        if (isJson && decoded != null) topic.known.declare(decoded.id(), decoded.messagePath(), decoded.schema());
        for (ColumnWriter column : columns) {
            switch (column.origin()) {
                case FIELD -> {
                    if (isObject) column.setMember(count, record, json);
                    else column.setNull(count);
                }
                case WHOLE_VALUE -> {
                    if (isJson) column.setWhole(count, record, json);
                    else column.setNull(count);
                }
                case PARTITION -> column.setLong(count, record.partition());
                case OFFSET -> column.setLong(count, record.offset());
                case TIMESTAMP -> {
                    long timestampMs = record.timestampMs();
                    if (timestampMs == -1 || timestampMs > MAX_TIMESTAMP_MS || timestampMs < -MAX_TIMESTAMP_MS)
                        column.setNull(count);
                    else column.setLong(count, timestampMs * 1_000);
                }
                case KEY -> column.setText(count, RecordTexts.key(record, topic.schemas));
                case VALUE ->
                    column.setText(
                            count,
                            isJson
                                    ? Arrays.copyOfRange(json.array(), json.start(), json.end())
                                    : RecordTexts.value(record));
                case HEADERS -> column.setText(count, RecordTexts.headers(record));
                case TOMBSTONE -> column.setBoolean(count, isTombstone);
            }
        }
        textBytes += record.keyLength() + (isJson ? json.end() - json.start() : record.valueLength());
        count++;
    }

    private void checkOther(RecordCursor record, boolean isJson) {
        if (isJson && !hasFields) return;
        String reason = isJson ? "it is JSON, but not an object" : json.problem();
        undecodable.add(new Problem(record.partition(), record.offset(), 1, reason));
    }

    /// @param done ends with these rows; its earlier records have been counted
    int finish(OffsetRange done) {
        if (!undecodable.isEmpty()) counters.undecodable.add(done, undecodable);
        undecodable.clear();
        for (ColumnWriter column : columns) column.finish(count, done, counters);
        return count;
    }
}
