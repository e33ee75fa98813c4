package io.chronik.iceberg.files;

import static io.chronik.iceberg.files.TestFiles.field;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.iceberg.columns.Field;
import io.chronik.sql.syntax.SqlNames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ParquetFooterTest {
    private static final List<Field> FIELDS = List.of(
            field(1, "s", Field.STRUCT, field(2, "a", "LONG"), field(3, "b", "STRING")),
            field(4, "l", Field.LIST, field(5, "element", Field.STRUCT, field(6, "element", "DATE"))),
            field(7, "m", Field.MAP, field(9, "value", Field.STRUCT, field(10, "key", "DECIMAL(2,1)"))),
            field(11, "t", "TIMESTAMP"));
    private static final String ROW =
            "SELECT {a: 1::BIGINT, b: 'x'} s, [{element: DATE '2026-01-31'}] l, MAP {'k': {key: 1.5}} m, NULL::TIMESTAMPTZ t";

    @Test
    void everyConvertedTypeHasItsLogicalType(@TempDir Path directory) {
        Path file = directory.resolve("file");
        var _ = TestFiles.write(ROW, FIELDS, file);

        assertThat(query(
                        "SELECT count(*) FROM parquet_schema($FILE) WHERE converted_type NOT NULL AND logical_type IS NULL",
                        file))
                .isEqualTo("0");
    }

    @Test
    void fieldsAreNamedByTheirIds(@TempDir Path directory) {
        Path file = directory.resolve("file");
        var _ = TestFiles.write(ROW, FIELDS, file);

        ParquetFooter.relabel(
                file, Map.of(1, "t", 2, "b", 3, "a", 4, "l.é", 5, "no", 6, "day", 7, "_UNUSED_8", 9, "no", 10, "n"));

        assertThat(query("SELECT r::VARCHAR FROM read_parquet($FILE) r", file))
                .isEqualTo(
                        "{'t': {'b': 1, 'a': x}, 'l.é': [{'day': 2026-01-31}], '_UNUSED_8': {k={'n': 1.5}}, '_unused_9': NULL}");
        assertThat(query("SELECT string_agg(path_in_schema, '/') FROM parquet_metadata($FILE)", file))
                .contains("l.é, list, element, day/", "key_value, key/", "key_value, value, n/");
    }

    @Test
    void aFileWithoutIdsOrAFooterIsRejected(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("file");
        var _ = query("COPY (SELECT 1 a) TO $FILE (FORMAT parquet, RETURN_STATS)", file);
        assertThatThrownBy(() -> ParquetFooter.relabel(file, Map.of())).hasMessageContaining("no field ids");

        byte[] bytes = Files.readAllBytes(file);
        for (int size = 0; size < bytes.length; size++) {
            Files.write(file, Arrays.copyOf(bytes, size));
            assertThatThrownBy(() -> ParquetFooter.read(file)).hasMessageContaining("truncated");
        }
    }

    private static String query(String sql, Path file) {
        try (Database database = TestFiles.open(file)) {
            return database.query(
                    sql.replace("$FILE", SqlNames.literal(file.toString())),
                    result -> result.next() ? result.getString(1) : "");
        }
    }
}
