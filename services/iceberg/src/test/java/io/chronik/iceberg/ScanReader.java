package io.chronik.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.sql.syntax.SqlNames;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.iceberg.ContentFile;
import org.apache.iceberg.DeleteFile;
import org.apache.iceberg.FileScanTask;
import org.apache.iceberg.Scan;
import org.apache.iceberg.Schema;
import org.apache.iceberg.io.CloseableIterable;
import org.apache.iceberg.io.FileIO;
import org.apache.iceberg.types.Type;
import org.apache.iceberg.types.Types;

/// Reads the files of a scan as an engine does: by field ids, and with NULL for an id that a file lacks.
record ScanReader(FileIO files, Path directory) {
    List<String> rows(Scan<?, FileScanTask, ?> scan, String columns) {
        StringJoiner union = new StringJoiner(" UNION ALL ");
        List<String> rows = new ArrayList<>();
        try (CloseableIterable<FileScanTask> tasks = scan.planFiles();
                var connection = DriverManager.getConnection("jdbc:duckdb:");
                Statement statement = connection.createStatement()) {
            for (FileScanTask task : tasks) union.add(select(task, scan.schema(), statement));
            if (union.length() == 0) return rows;
            try (ResultSet result = statement.executeQuery(
                    "SELECT concat_ws('|', *COLUMNS(*)) FROM (SELECT coalesce(COLUMNS(*)::VARCHAR, '-') FROM (SELECT "
                            + columns + " FROM (" + union + ") ORDER BY _kafka_partition, _offset))")) {
                while (result.next()) rows.add(result.getString(1));
            }
            return rows;
        } catch (IOException | SQLException e) {
            throw new AssertionError(e);
        }
    }

    private String select(FileScanTask task, Schema schema, Statement statement) throws IOException, SQLException {
        String file = local(task.file());
        Map<Integer, String> names = new HashMap<>();
        try (ResultSet found = statement.executeQuery(
                "SELECT field_id, name, type FROM parquet_schema(" + file + ") WHERE field_id > 0")) {
            while (found.next()) {
                names.put(found.getInt(1), SqlNames.quoted(found.getString(2)));
                Type type = schema.findType(found.getInt(1));
                if (type != null)
                    assertThat(String.valueOf(found.getString(3)))
                            .as("the stored type of %s", found.getString(2))
                            .matches(storedType(type));
            }
        }
        StringBuilder select = new StringBuilder(schema.columns().stream()
                .map(field -> member("r", field, names) + " AS " + SqlNames.quoted(field.name()))
                .collect(Collectors.joining(", ", "SELECT ", " FROM " + file + " r WHERE true")));
        for (DeleteFile deletes : task.deletes())
            select.append(" AND file_row_number NOT IN (SELECT pos FROM " + local(deletes) + " WHERE file_path = '"
                    + task.file().location() + "')");
        return select.toString();
    }

    private static String storedType(Type type) {
        return switch (type.typeId()) {
            case INTEGER, DATE -> "INT32";
            case LONG, TIMESTAMP -> "INT64";
            case STRING, BINARY -> "BYTE_ARRAY";
            case DECIMAL -> "INT..|FIXED.*";
            case STRUCT, LIST, MAP -> "null";
            default -> type.typeId().name();
        };
    }

    private static String member(String parent, Types.NestedField field, Map<Integer, String> names) {
        return value(parent + "." + names.get(field.fieldId()), field, names);
    }

    private static String value(String source, Types.NestedField field, Map<Integer, String> names) {
        if (!names.containsKey(field.fieldId())) return "NULL";
        String each = "e" + field.fieldId();
        return switch (field.type()) {
            case Types.StructType struct ->
                struct.fields().stream()
                        .map(child -> SqlNames.literal(child.name()) + ": " + member("(" + source + ")", child, names))
                        .collect(Collectors.joining(", ", "CASE WHEN " + source + " IS NOT NULL THEN {", "} END"));
            case Types.ListType list ->
                "list_transform(" + source + ", lambda " + each + ": "
                        + value(each, list.fields().getFirst(), names) + ")";
            case Types.MapType map
            when map.valueType().isNestedType() ->
                "map(map_keys(" + source + "), list_transform(map_values(" + source + "), lambda " + each + ": "
                        + value(each, map.fields().getLast(), names) + "))";
            default -> source;
        };
    }

    private String local(ContentFile<?> file) throws IOException {
        try (InputStream in = files.newInputFile(file.location()).newStream()) {
            return "'" + Files.write(directory.resolve(UUID.randomUUID() + ".parquet"), in.readAllBytes()) + "'";
        }
    }
}
