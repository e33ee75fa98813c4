package io.chronik.iceberg.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.base.Cap;
import io.chronik.iceberg.columns.Columns;
import io.chronik.iceberg.columns.Field;
import io.chronik.schemas.DataType;
import io.chronik.sql.table.columns.NestedConverter;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.columns.TopicShape;
import io.chronik.sql.table.columns.ValueSchema;
import io.chronik.sql.table.json.JsonScanner;
import io.chronik.sql.table.json.MemberPositions;
import io.chronik.sql.table.scan.ColumnWriter;
import io.chronik.sql.table.scan.KeyForm;
import io.chronik.sql.table.scan.RecordTexts;
import io.chronik.sql.table.scan.ScanCounters;
import io.chronik.sql.table.scan.TopicSchemas;
import io.chronik.sql.table.scan.TypedValues;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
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
    private static final PartitionRange UNCOUNTED = new PartitionRange(0, 0, 0);

    // Indexes of the fixed columns.
    private static final int PARTITION = 0;
    private static final int OFFSET = 1;
    private static final int TIMESTAMP = 2;
    private static final int KEY = 3;
    private static final int VALUE = 4;
    static final int RAW = 5;
    private static final int ERROR = 6;
    static final int RAW_KEY = 7;
    static final int HEADERS = 8;
    private static final int TOMBSTONE = 9;
    private static final int FORMAT = 10;
    private static final int NULLS = 11;

    private final Batches batches;
    private final RowRules rules;
    private final int firstTyped;
    private final @Nullable RestoreCheck restoreCheck;
    private final MemberPositions members;

    /// The JSON members that had to be converted to their column's type.
    private final BitSet converted = new BitSet();

    private final DecodingFindings findings;
    private final List<ScanColumn> columns;
    private final ColumnWriter[] writers;
    private final long fieldCount;
    private final NestedConverter nested = new NestedConverter(MAX_VALUE_CELLS, true);
    private final TypedValues json;
    private final TypedValues declared;
    private final Set<ValueSchema> schemas = new HashSet<>();
    private final StringBuilder error = new StringBuilder();
    private ValueSchema lastSchema = ValueSchema.NONE;
    private @Nullable ValueSchema formatSchema;
    private @Nullable KeyForm keyForm;
    private ValueFormat format = ValueFormat.JSON;
    private byte[] formatText = {};
    private Batches.@Nullable Batch batch;

    RowDecoder(Batches batches, RowRules rules, DecodingFindings findings) {
        Columns table = rules.columns();
        this.rules = rules;
        firstTyped = table.fixed().size();
        restoreCheck = table.origins().isPresent() ? new RestoreCheck(table, findings.evolution()) : null;
        this.batches = batches;
        fieldCount = table.all().stream().flatMap(Field::all).count();
        columns = scanColumns(table, field -> field.dataType(Field::name, nested::rename));
        this.findings = findings;
        List<String> names = ScanColumn.fieldNames(columns.subList(firstTyped, columns.size()));
        members = new MemberPositions(names, List.of(), _ -> true);
        json = new TypedValues(findings.schemas(), members);
        declared = new TypedValues(findings.schemas(), new MemberPositions(List.of()));
        writers = columns.stream()
                .map(column ->
                        new ColumnWriter(column, names.indexOf(column.member().name()), nested))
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
                noteKey(each);
                Batches.TypedValue value = read(each.record());
                if (value == null || (rules.isLatest() && json.isDelete())) continue;
                var _ = writeTyped(0, each, value) && isRestorable(value);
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
        CommittedRecords record = from.record();
        error.setLength(0);
        long cellsBefore = nested.convertedCells();
        writers[PARTITION].setLong(row, from.partition());
        writers[OFFSET].setLong(row, from.offset());
        writeTimestamp(row, from);
        long valueBytes = writeValue(row, from);
        noteKey(from);
        byte[] key = from.key(findings.schemas());
        writeRaw(RAW_KEY, row, key, record.array(), record.keyStart(), record.keyLength());
        if (!error.isEmpty()) writers[ERROR].setText(row, error.toString().getBytes(UTF_8));
        return CELL_BYTES * (fieldCount + nested.convertedCells() - cellsBefore)
                + valueBytes
                + setText(KEY, row, key)
                + setText(HEADERS, row, from.headers());
    }

    private void noteKey(Batches.Batch from) {
        if (!rules.isLatest() || from.stored() != null || from.record().keyLength() < 0) return;
        KeyForm form = TopicSchemas.keyFormOf(from.record());
        if (form.equals(keyForm)) return;
        keyForm = form;
        findings.evolution().addKeyForm(form, findings.schemas().digestOf(form));
    }

    private long writeValue(int row, Batches.Batch from) {
        CommittedRecords record = from.record();
        Batches.StoredRow stored = from.stored();
        Batches.TypedValue value = stored != null && stored.hasFormerColumns() ? null : read(record);
        boolean isTombstone =
                value != null ? json.isDelete() : stored != null ? stored.isTombstone() : record.valueLength() < 0;
        if (restoreCheck != null) writers[TOMBSTONE].setBoolean(row, isTombstone);
        if (isTombstone && rules.isLatest()) return writeUntyped(row, record, null);
        if (value != null) return writeDecoded(row, from, value);
        Batches.Restored restored = stored == null ? null : stored.restore();
        if (stored != null && restored != null) return writeRestored(row, from, stored, restored);
        if (record.valueLength() >= 0) addError(RowErrors.undecodable(json.problem()));
        return writeUntyped(row, record, RecordTexts.value(record));
    }

    /// Null unless the record has a value that can be decoded.
    @SuppressWarnings("ReferenceEquality") // It only saves work.
    private Batches.@Nullable TypedValue read(CommittedRecords record) {
        if (record.valueLength() < 0 || !json.read(record)) return null;
        if (json.schema() != formatSchema) {
            formatSchema = json.schema();
            format = ValueFormat.of(json);
            formatText = format.text().getBytes(UTF_8);
            findings.evolution().addFormat(format.text(), json.schema().id().flatMap(findings.schemas()::digestOf));
            if (format.isBinary())
                format.readerIn(findings.schemas())
                        .ifPresent(reader -> findings.evolution().addSubject(format.text(), reader.subject()));
        }
        boolean hasFields = json.array()[json.start()] == '{' && !(json.schema().type() instanceof DataType.MapOf);
        return new Batches.TypedValue(format, json.schema(), hasFields, json.array(), json.start(), json.end());
    }

    private long writeUntyped(int row, CommittedRecords record, byte @Nullable [] shown) {
        for (int i = firstTyped; i < writers.length; i++) writers[i].setNull(row);
        return writeShown(row, record, shown);
    }

    /// A row that has kept its raw value keeps it through a conversion.
    private long writeDecoded(int row, Batches.Batch from, Batches.TypedValue value) {
        boolean fits = writeTyped(row, from, value);
        boolean isWhole = fits && isRestorable(value) && json.showsAll();
        writeOrigin(row, formatText, fits);
        long bytes = (long) value.end() - value.start();
        if (isWhole && !rules.keepsRaw() && from.stored() == null) return bytes;
        return bytes + writeShown(row, from.record(), json.shown(from.record()));
    }

    /// Writes a row without a raw value, or whose schema has been deleted.
    private long writeRestored(int row, Batches.Batch from, Batches.StoredRow stored, Batches.Restored restored) {
        Batches.TypedValue value = restored.value();
        if (value.hasFields()) JsonScanner.object(value.json(), value.start(), value.end(), members);
        boolean fits = writeTyped(row, from, value);
        boolean isWhole = fits && (isRestorable(value) || !value.format().isJson());
        writeOrigin(row, value.format().text().getBytes(UTF_8), fits);
        if (from.record().valueLength() < 0) {
            byte[] kept = restored.former().map(json -> json.getBytes(UTF_8)).orElse(isWhole ? null : value.json());
            return value.end() + setText(VALUE, row, kept);
        }
        if (fits) error.replace(0, error.length(), stored.error());
        return value.end() + writeShown(row, from.record(), stored.shown());
    }

    private boolean isRestorable(Batches.TypedValue value) {
        return restoreCheck != null && restoreCheck.isRestorable(value, members, converted);
    }

    private void writeOrigin(int row, byte[] formatName, boolean wasChecked) {
        if (restoreCheck == null) return;
        writers[FORMAT].setText(row, formatName);
        writers[NULLS].setText(row, wasChecked ? restoreCheck.nulls() : null);
    }

    private long writeShown(int row, CommittedRecords record, byte @Nullable [] shown) {
        writeRaw(RAW, row, shown, record.array(), record.valueStart(), record.valueLength());
        return setText(VALUE, row, shown);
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
        Batches.StoredRow stored = from.stored();
        if (timestampMs != -1) addError(RowErrors.badTimestamp(timestampMs));
        else if (stored != null) RowErrors.timestampProblem(stored.error()).ifPresent(this::addError);
    }

    /// Returns whether the columns have all of the value.
    private boolean writeTyped(int row, Batches.Batch from, Batches.TypedValue value) {
        CommittedRecords record = from.record();
        boolean hasFields = value.hasFields();
        boolean hasColumns = hasFields && !members.hasNew();
        boolean fits = true;
        converted.clear();
        for (int i = firstTyped; i < writers.length; i++) {
            ColumnWriter writer = writers[i];
            if (hasFields != (writer.origin() == ScanColumn.Origin.FIELD)) {
                writer.setNull(row);
                continue;
            }
            if (hasFields && writer.copyMember(row, members, value.json())) continue;
            if (hasFields) converted.set(writer.memberIndex());
            else hasColumns = true;
            if (hasFields
                    ? writer.convertMember(row, record, members, value.json())
                    : writer.set(row, record, value.json(), value.start(), value.end())) continue;
            fits = false;
            addError(RowErrors.wrongType(columns.get(i).name()));
        }
        if (!hasColumns) addError(hasFields ? RowErrors.extraFields() : RowErrors.notAnObject());
        if (isNew(value.schema()) || !fits || !hasColumns) report(from, value);
        return fits && hasColumns;
    }

    private void report(Batches.Batch from, Batches.TypedValue value) {
        CommittedRecords record = from.record();
        Batches.StoredRow stored = from.stored();
        Predicate<Field> isStored = column -> stored != null && !RowErrors.mayLackValue(stored.error(), column.label());
        if (record.valueLength() >= 0 && record.hasHeaders() && declared.readWithSchema(record))
            findings.evolution().add(declared.schema(), isStored, declared.array(), declared.start(), declared.end());
        else findings.evolution().add(value.schema(), isStored, value.json(), value.start(), value.end());
    }

    /// A schema can declare fields that its records leave out.
    @SuppressWarnings("ReferenceEquality") // It only saves a lookup.
    private boolean isNew(ValueSchema schema) {
        if (schema == lastSchema) return false;
        lastSchema = schema;
        return schemas.size() < TopicShape.MAX_COLUMNS && schemas.add(schema);
    }

    private void addError(String sentence) {
        error.append(error.isEmpty() ? "" : " ").append(sentence);
    }

    @Override
    public void close() {
        batch = null;
    }
}
