package io.chronik.sql.table.scan;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.columns.ValueSchema;
import io.chronik.sql.table.json.MemberPositions;
import io.chronik.sql.table.scan.ProblemCounter.Problem;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.duckdb.DuckDBDataChunkWriter;

/// Writes records as the rows of a chunk, and reports those that may need other columns. Not thread-safe.
final class RowWriter {
    /// The end of the year 9999.
    private static final long MAX_TIMESTAMP_MS = 253_402_300_799_999L;

    private final SampledTopic topic;
    private final ScanCounters counters;
    private final ScanLayout layout;
    private final boolean hasFields;
    private final boolean readsTypedColumns;
    private final boolean wantsWholeValue;
    private final int projectedCount;
    private final ColumnWriter[] columns;
    private final TypedValues json;
    private final List<Problem> undecodable = new ArrayList<>();
    private final List<Problem> unreadable = new ArrayList<>();
    private ValueSchema schema = ValueSchema.NONE;
    private boolean schemaFits = true;
    private int count;
    private long textBytes;

    RowWriter(ScanFunction.Scan scan, List<ScanColumn> projected) {
        topic = scan.topic();
        counters = scan.counters();
        layout = scan.layout();
        hasFields = layout.table().has(ScanColumn.Origin.FIELD);
        wantsWholeValue = !layout.table().has(ScanColumn.Origin.WHOLE_VALUE) && !hasFields && layout.isNew("value");
        projectedCount = projected.size();
        // A result can depend on the type of a column whose values it does not need.
        Set<String> names = projected.stream().map(ScanColumn::name).collect(Collectors.toSet());
        List<ScanColumn> checked = Stream.concat(
                        projected.stream(),
                        scan.columns().stream().filter(column -> column.isTyped() && !names.contains(column.name())))
                .toList();
        readsTypedColumns = checked.stream().anyMatch(ScanColumn::isTyped);
        List<String> fields = ScanColumn.fieldNames(checked);
        json = new TypedValues(
                topic.schemas,
                new MemberPositions(fields, ScanColumn.fieldNames(layout.table().all()), layout::isNew));
        columns = checked.stream()
                .map(column ->
                        new ColumnWriter(column, fields.indexOf(column.member().name())))
                .toArray(ColumnWriter[]::new);
    }

    void begin(DuckDBDataChunkWriter chunk) {
        count = 0;
        textBytes = 0;
        for (int i = 0; i < projectedCount; i++) columns[i].begin(chunk.vector(i));
    }

    int count() {
        return count;
    }

    /// About how much the rows so far take.
    long textBytes() {
        return textBytes;
    }

    /// Checks every value, so that the count of undecodable records does not depend on the columns of the query.
    void add(CommittedRecords record) {
        boolean isTombstone = record.valueLength() < 0;
        boolean isJson = !isTombstone && json.read(record);
        boolean isObject = isJson && json.array()[json.start()] == '{';
        if (!isTombstone && !isObject) checkOther(record, isJson);
        boolean fits = !isJson || hasKnownShape(isObject);
        for (ColumnWriter column : columns) {
            if (isObject && column.origin() == ScanColumn.Origin.FIELD) {
                fits &= column.setMember(count, record, json.members(), json.array());
                continue;
            }
            switch (column.origin()) {
                case FIELD -> column.setNull(count);
                case WHOLE_VALUE -> {
                    if (isJson) fits &= column.set(count, record, json.array(), json.start(), json.end());
                    else column.setNull(count);
                    fits &= !isObject || json.schema().id().isPresent();
                }
                case PARTITION -> column.setLong(count, record.partition());
                case OFFSET -> column.setLong(count, record.offset());
                case TIMESTAMP -> {
                    long timestampMs = record.timestampMs();
                    if (timestampMs == -1 || timestampMs > MAX_TIMESTAMP_MS || timestampMs < -MAX_TIMESTAMP_MS)
                        column.setNull(count);
                    else column.setLong(count, timestampMs * 1_000);
                }
                case KEY -> column.setDocument(count, RecordTexts.key(record, topic.schemas));
                case VALUE -> column.setDocument(count, isJson ? json.shown(record) : RecordTexts.value(record));
                case HEADERS -> column.setText(count, RecordTexts.headers(record));
                case TOMBSTONE -> column.setBoolean(count, isTombstone || (isJson && json.isDelete()));
            }
        }
        if (!fits) layout.onMisfit(record, json);
        textBytes += record.keyLength() + (isJson ? json.end() - json.start() : record.valueLength());
        count++;
    }

    @SuppressWarnings("ReferenceEquality") // It only saves a lookup.
    private boolean hasKnownShape(boolean isObject) {
        if (json.schema() != schema) {
            schema = json.schema();
            schemaFits = layout.fits(schema);
        }
        return schemaFits && (isObject ? !json.members().hasNew() : !wantsWholeValue);
    }

    private void checkOther(CommittedRecords record, boolean isJson) {
        if (isJson && (!hasFields || json.isDelete())) return;
        String reason = isJson ? "it is JSON, but not an object" : json.problem();
        Problem problem = new Problem(record.partition(), record.offset(), 1, reason);
        undecodable.add(problem);
        if (!isJson && readsTypedColumns && json.hasUnreadableFields()) unreadable.add(problem);
    }

    /// @param done ends with these rows; its earlier records have been counted
    int finish(PartitionRange done) {
        if (!undecodable.isEmpty()) counters.undecodable.add(done, undecodable);
        if (!unreadable.isEmpty()) counters.unreadable.add(done, unreadable);
        undecodable.clear();
        unreadable.clear();
        for (ColumnWriter column : columns) column.finish(count, done, counters);
        return count;
    }
}
