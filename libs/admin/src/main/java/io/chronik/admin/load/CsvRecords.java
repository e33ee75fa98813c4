package io.chronik.admin.load;

import io.chronik.admin.schema.RecordEncoder;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.schemas.DataType;
import io.chronik.schemas.DataType.Scalar;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// The rows of a CSV file as JSON objects, or encoded with a schema.
public final class CsvRecords implements RecordSource {
    private final CsvTable table;
    private final @Nullable RecordEncoder keys;
    private final @Nullable RecordEncoder values;
    private final Map<String, DataType> fields;
    private final List<CsvColumn> columns;
    private final List<String> jsonNames;

    /// -1 without a key column.
    private final int keyIndex;

    private final boolean keyIsRecord;
    private final boolean keyIsText;

    /// Reads the whole input, because any row can change the type of a column.
    ///
    /// @param notices is told what the user may not expect, although no value changes
    public CsvRecords(
            InputFile input,
            CsvSettings settings,
            @Nullable RecordEncoder keys,
            @Nullable RecordEncoder values,
            Consumer<String> notices) {
        this.table = new CsvTable(input, settings);
        this.keys = keys;
        this.values = values;
        this.fields = fieldsOf(values);
        String keyColumn = settings.keyColumn();
        this.keyIndex = keyColumn == null ? -1 : indexOf(keyColumn, "--key-column");
        Map<String, DataType> keyFields = fieldsOf(keys);
        this.keyIsRecord = !keyFields.isEmpty();
        this.keyIsText = keys != null
                && CellType.of(keyFields.getOrDefault(keyColumn, keys.dataType()))
                        .equals(Set.of(CellType.TEXT));
        settings.textColumns().forEach(name -> indexOf(name, "--text"));
        this.columns = CsvColumns.of(table, settings, fields, notices);
        this.jsonNames = table.names().stream().map(Json::line).toList();
    }

    @Override
    public Cursor open() {
        CsvTable.Rows rows = table.new Rows();
        return () -> Optional.ofNullable(rows.next()).map(row -> new Entry(key(row), value(row)));
    }

    private int indexOf(String column, String option) {
        int index = table.names().indexOf(column);
        if (index >= 0) return index;
        throw new Failure(option + ": there is no column " + CsvTable.quoted(column) + "; the columns are "
                + table.names().stream().limit(50).map(CsvTable::quoted).collect(Collectors.joining(", ")));
    }

    private static Map<String, DataType> fieldsOf(@Nullable RecordEncoder encoder) {
        Map<String, DataType> fields = new HashMap<>();
        if (encoder != null) addFields(encoder.dataType(), fields);
        return fields;
    }

    private static void addFields(DataType type, Map<String, DataType> fields) {
        if (type instanceof DataType.Union union) union.branches().forEach(branch -> addFields(branch, fields));
        if (type instanceof DataType.Struct struct) {
            for (DataType.Member member : struct.members())
                fields.merge(member.name(), member.type(), (one, other) -> new DataType.Union(List.of(one, other)));
        }
    }

    private byte @Nullable [] key(CsvTable.Row row) {
        if (keyIndex < 0) return null;
        CsvColumn column = columns.get(keyIndex);
        String cell = row.cells().get(keyIndex);
        String place = CsvColumn.place(row.line(), column.name());
        if (cell == null || cell.isBlank()) throw new Failure(place + ": the key is empty");
        if (keys == null)
            return (column.type() == CellType.TEXT ? cell : CsvTable.stripped(cell)).getBytes(StandardCharsets.UTF_8);
        String json = keyIsText ? Json.line(cell) : String.valueOf(column.toJson(row.line(), cell));
        try {
            return keys.encode(keyIsRecord ? "{" + jsonNames.get(keyIndex) + ":" + json + "}" : json);
        } catch (Failure e) {
            throw new Failure(place + ": the key " + e.getMessage(), e);
        }
    }

    /// An empty cell is null if the field can be null, and otherwise absent, so that a default applies. A string that
    /// can be neither is empty.
    private byte[] value(CsvTable.Row row) {
        String json = toJson(row, false);
        if (values == null) return json.getBytes(StandardCharsets.UTF_8);
        try {
            return values.encode(json);
        } catch (Failure withoutStrings) {
            try {
                return values.encode(toJson(row, true));
            } catch (Failure e) {
                throw new Failure("line " + row.line() + " " + e.getMessage(), e);
            }
        }
    }

    private String toJson(CsvTable.Row row, boolean fillsStrings) {
        StringJoiner members = new StringJoiner(",", "{", "}");
        for (int i = 0; i < columns.size(); i++) {
            CsvColumn column = columns.get(i);
            if (column.name().isEmpty()) continue;
            String json = column.toJson(row.line(), row.cells().get(i));
            DataType field = fields.getOrDefault(column.name(), Scalar.ANY);
            if (json == null && (values == null || has(field, Scalar.UNKNOWN))) json = "null";
            if (json == null && fillsStrings && has(field, Scalar.STRING)) json = "\"\"";
            if (json != null) members.add(jsonNames.get(i) + ":" + json);
        }
        return members.toString();
    }

    private static boolean has(DataType type, Scalar scalar) {
        return type.equals(scalar)
                || (type instanceof DataType.Union union
                        && union.branches().stream().anyMatch(branch -> has(branch, scalar)));
    }
}
