package io.chronik.iceberg.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.RecordCursor;
import io.chronik.base.Cap;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Field;
import io.chronik.schemas.DataType;
import io.chronik.sql.table.columns.NestedConverter;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.columns.TopicShape;
import io.chronik.sql.table.columns.ValueSchema;
import io.chronik.sql.table.json.MemberPositions;
import io.chronik.sql.table.scan.ColumnWriter;
import io.chronik.sql.table.scan.RecordJson;
import io.chronik.sql.table.scan.RecordTexts;
import io.chronik.sql.table.scan.ScanCounters;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.duckdb.DuckDBDataChunkWriter;
import org.duckdb.DuckDBTableFunctionState;
import org.jspecify.annotations.Nullable;

/// One thread's part of decoding records into rows, with the decoders of SQL. Not thread-safe.
final class RowDecoder implements DuckDBTableFunctionState {
    /// The years 1 to 9999, which all readers can represent.
    private static final long MIN_TIMESTAMP_MS = -62_135_596_800_000L;

    private static final long MAX_TIMESTAMP_MS = 253_402_300_799_999L;
    private static final Cap MAX_CHUNK_BYTES = Cap.of("iceberg.chunk.bytes", 2 << 20, 1024);
    private static final long CELL_BYTES = 16;
    private static final long MAX_VALUE_CELLS = 1_000_000;
    private static final String BAD_TIMESTAMP = "The timestamp is out of range: ";
    private static final String UNDECODABLE = "The value cannot be decoded: ";
    private static final OffsetRange UNCOUNTED = new OffsetRange(0, 0, 0);

    // Indexes in Columns.FIXED.
    private static final int PARTITION = 0;
    private static final int OFFSET = 1;
    private static final int TIMESTAMP = 2;
    private static final int KEY = 3;
    private static final int VALUE = 4;
    static final int RAW = 5;
    private static final int ERROR = 6;
    static final int RAW_KEY = 7;
    static final int HEADERS = 8;
    private static final int TYPED = 9;

    private final Batches batches;
    private final Findings findings;
    private final List<ScanColumn> columns;
    private final ColumnWriter[] writers;
    private final long fieldCount;
    private final NestedConverter nested = new NestedConverter(MAX_VALUE_CELLS);
    private final RecordJson json;
    private final RecordJson declared;
    private final Set<ValueSchema> schemas = new HashSet<>();
    private final StringBuilder error = new StringBuilder();
    private ValueSchema lastSchema = ValueSchema.NONE;
    private Batches.@Nullable Batch batch;

    RowDecoder(Batches batches, Columns table, Findings findings) {
        this.batches = batches;
        fieldCount = table.all().stream().flatMap(Field::all).count();
        columns = scanColumns(table, field -> field.dataType(Field::name, nested::rename));
        this.findings = findings;
        List<String> members = ScanColumn.fieldNames(columns.subList(TYPED, columns.size()));
        json = new RecordJson(findings.schemas(), new MemberPositions(members, List.of(), _ -> true));
        declared = new RecordJson(findings.schemas(), new MemberPositions(List.of()));
        writers = columns.stream()
                .map(column ->
                        new ColumnWriter(column, members.indexOf(column.member().name()), nested))
                .toArray(ColumnWriter[]::new);
    }

    /// What the decoder hands over for each column of a table.
    static List<ScanColumn> scanColumns(Columns table, Function<Field, DataType> typeOf) {
        List<Field> fields = table.all();

        List<ScanColumn> columns = new ArrayList<>();
        for (int i = 0; i < fields.size(); i++) {
            Field field = fields.get(i);
            columns.add(new ScanColumn(
                    field.label(),
                    field.member().isPresent() ? ScanColumn.Origin.FIELD : ScanColumn.Origin.WHOLE_VALUE,
                    new DataType.Member(field.name(), i == PARTITION ? DataType.Scalar.LONG : typeOf.apply(field))));
        }
        return columns;
    }

    /// Returns the number of rows, which is 0 only at the end.
    int fill(DuckDBDataChunkWriter chunk) {
        for (int i = 0; i < writers.length; i++) writers[i].begin(chunk.vector(i));
        long capacity = chunk.capacity();
        int rows = 0;
        for (long bytes = 0; rows < capacity && !MAX_CHUNK_BYTES.isReachedBy(bytes); ) {
            if (batch == null) batch = batches.next();
            if (batch == null) break;
            if (batch.next()) bytes += write(rows++, batch);
            else batch = null;
        }
        finish(rows);
        return rows;
    }

    /// Reads all records for their findings alone.
    void survey() {
        for (Batches.Batch each = batches.next(); each != null; each = batches.next()) {
            while (each.next()) {
                error.setLength(0);
                if (each.record().valueLength() >= 0 && json.read(each.record())) writeTyped(0, each);
            }
            finish(0);
        }
    }

    private void finish(int rows) {
        ScanCounters ignored = new ScanCounters();
        for (ColumnWriter writer : writers) writer.finish(rows, UNCOUNTED, ignored);
    }

    /// Returns about the size of the row.
    private long write(int row, Batches.Batch from) {
        RecordCursor record = from.record();
        error.setLength(0);
        long cellsBefore = nested.convertedCells();
        writers[PARTITION].setLong(row, from.partition());
        writers[OFFSET].setLong(row, from.offset());
        writeTimestamp(row, from);
        boolean isJson = record.valueLength() >= 0 && json.read(record);
        if (isJson) {
            writeTyped(row, from);
        } else {
            for (int i = TYPED; i < writers.length; i++) writers[i].setNull(row);
            if (record.valueLength() >= 0) {
                addError(UNDECODABLE + json.problem() + ".");
                if (isNew(UNDECODABLE, from)) findings.undecodable().set(json.problem());
            }
        }
        byte[] shown = isJson ? json.shown(record) : RecordTexts.value(record);
        byte[] key = from.key(findings.schemas());
        writeRaw(RAW, row, shown, record.array(), record.valueStart(), record.valueLength());
        writeRaw(RAW_KEY, row, key, record.array(), record.keyStart(), record.keyLength());
        if (!error.isEmpty()) writers[ERROR].setText(row, error.toString().getBytes(UTF_8));
        return CELL_BYTES * (fieldCount + nested.convertedCells() - cellsBefore)
                + setText(VALUE, row, shown)
                + setText(KEY, row, key)
                + setText(HEADERS, row, from.headers());
    }

    private void writeRaw(int column, int row, byte @Nullable [] shown, byte[] in, int start, int length) {
        if (shown != null && !Arrays.equals(shown, 0, shown.length, in, start, start + length))
            writers[column].setText(row, Base64.getEncoder().encode(Arrays.copyOfRange(in, start, start + length)));
    }

    private long setText(int column, int row, byte @Nullable [] text) {
        writers[column].setText(row, text);
        return text == null ? 0 : text.length;
    }

    private void writeTimestamp(int row, Batches.Batch from) {
        long timestampMs = from.timestampMs();
        if (timestampMs != -1 && timestampMs >= MIN_TIMESTAMP_MS && timestampMs <= MAX_TIMESTAMP_MS) {
            writers[TIMESTAMP].setLong(row, timestampMs * 1_000);
            return;
        }
        writers[TIMESTAMP].setNull(row);
        String former = from.formerError();
        if (timestampMs != -1) addError(BAD_TIMESTAMP + timestampMs + " ms.");
        else if (former != null && former.startsWith(BAD_TIMESTAMP))
            addError(former.substring(0, former.indexOf('.') + 1));
    }

    private void writeTyped(int row, Batches.Batch from) {
        RecordCursor record = from.record();
        boolean hasFields = json.array()[json.start()] == '{' && !(json.schema().type() instanceof DataType.MapOf);
        boolean hasColumns = hasFields && !json.members().hasNew();
        boolean fits = true;
        for (int i = TYPED; i < writers.length; i++) {
            ColumnWriter writer = writers[i];
            if (hasFields != (writer.origin() == ScanColumn.Origin.FIELD)) {
                writer.setNull(row);
                continue;
            }
            hasColumns |= !hasFields;
            if (hasFields
                    ? writer.setMember(row, record, json)
                    : writer.set(row, record, json.array(), json.start(), json.end())) continue;
            fits = false;
            String reason = "A value does not fit the type of the column "
                    + columns.get(i).name() + ".";
            addError(reason);
            if (isNew(reason, from) && isNew(UNDECODABLE, from))
                findings.misfits().add(i - TYPED);
        }
        if (!hasColumns)
            addError(
                    hasFields ? "The value has fields that are not columns." : "The value is JSON, but not an object.");
        if (hasNewSchema() || !fits || !hasColumns) {
            RecordJson typed = record.hasHeaders() && declared.readWithSchema(record) ? declared : json;
            findings.evolution().add(typed.schema(), typed.array(), typed.start(), typed.end());
        }
    }

    /// A schema can declare fields that its records leave out.
    @SuppressWarnings("ReferenceEquality") // It only saves a lookup.
    private boolean hasNewSchema() {
        if (json.schema() == lastSchema) return false;
        lastSchema = json.schema();
        return schemas.size() < TopicShape.MAX_COLUMNS && schemas.add(lastSchema);
    }

    private static boolean isNew(String reason, Batches.Batch from) {
        String former = from.formerError();
        return former == null || !former.contains(reason);
    }

    private void addError(String sentence) {
        error.append(error.isEmpty() ? "" : " ").append(sentence);
    }

    @Override
    public void close() {
        batch = null;
    }
}
