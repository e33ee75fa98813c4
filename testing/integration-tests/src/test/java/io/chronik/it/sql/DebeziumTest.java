package io.chronik.it.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.files.OtherClients;
import io.chronik.it.iceberg.TableReader;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Service;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Follows `docs/debezium.md` with its own files, while rows change. PostgreSQL judges whether each cell is its value.
@Tag("ecosystem")
class DebeziumTest {
    private static final String TOPIC = "shop.public.items";
    private static final String LATEST = "latest.\"" + TOPIC + "\"";

    /// A type, and values of it.
    private static final List<List<String>> COLUMNS = List.of(
            List.of("smallint", "-32768", "7"),
            List.of("integer", "2147483647", "0"),
            List.of("bigint", "9007199254740993", "-9223372036854775808"),
            List.of("numeric(12,2)", "19.99", "-0.01", "0"),
            List.of("numeric(38,10)", "1234567890123456789012345678.0123456789"),
            List.of("numeric", "0.1", "123456789012345678901.000001", "5"),
            List.of("real", "0.1", "3.4e38", "NaN"),
            List.of("double precision", "0.30000000000000004", "-Infinity", "1e-300"),
            List.of("boolean", "true", "false"),
            List.of("text", "Zoë said \"=1\"\n😀", "", "2024-03-04", "007"),
            List.of("varchar(10)", "abc"),
            List.of("char(3)", "a"),
            List.of("uuid", "123e4567-e89b-12d3-a456-426614174000"),
            List.of("date", "2024-02-29", "1901-01-01", "infinity", "-infinity"),
            List.of("time", "13:45:00.000001", "00:00:00", "24:00:00"),
            List.of("timestamp", "2024-03-31 02:30:00.123456", "1969-12-31 23:59:59.999999", "infinity", "-infinity"),
            List.of("timestamp(3)", "2024-03-04 10:00:00.123"),
            List.of("timestamptz", "2024-03-04 10:00:00.123456+05:30", "infinity"),
            List.of("interval", "1 year 2 months 3 days 04:05:06.789"),
            List.of("bytea", "\\x00ff5c", "\\x"),
            List.of("jsonb", "{\"a\": [1, 2.50, null]}", "7"),
            List.of("integer[]", "{1,NULL,3}", "{}"),
            List.of("text[]", "{\"a b\",\"\"}"),
            List.of("numeric(6,2)[]", "{1.50,-2.00}"),
            List.of("mood", "sad", "glad"),
            List.of("inet", "192.168.0.1/24"));

    private final Path directory = TempDirs.create("chronik-it-debezium");
    private final Random random = new Random(0);

    @AutoClose
    private final PostgresServer server = new PostgresServer("wal_level=logical");

    @AutoClose
    private final SqlNode node = new SqlNode();

    @AutoClose
    private final ManualPage page = ManualPage.of("debezium.md", directory);

    @Test
    void theLatestRecordsAndTheIcebergTableEqualTheSourceTable() throws Exception {
        try (Connection database = DriverManager.getConnection(
                        "jdbc:postgresql://127.0.0.1:" + server.port() + "/postgres?user=postgres");
                Statement sql = database.createStatement();
                Connection chronik = node.connect("")) {
            // Given
            sql.execute(
                    "CREATE TYPE mood AS ENUM ('sad', 'glad'); CREATE TABLE items (id integer PRIMARY KEY, large text, stock integer DEFAULT 5, price integer"
                            + IntStream.range(0, COLUMNS.size())
                                    .mapToObj(i -> ", c" + i + " " + type(i))
                                    .collect(Collectors.joining())
                            + ")");
            sql.execute(page.block("CREATE PUBLICATION"));
            change(database, 100);
            sql.execute(
                    "UPDATE items SET stock = NULL, large = (SELECT string_agg(md5(n::text), '') FROM generate_series(1, 500) n) WHERE id < 5");

            // When
            try (Service worker = startWorker()) {
                change(database, 300);
                Awaitility.await("the snapshot")
                        .ignoreExceptions()
                        .until(() ->
                                !node.query("SELECT id FROM " + LATEST).rows().isEmpty());
                page.runRestAsShown();
                enableIcebergTable();
                for (int round = 1; round <= 3; round++) {
                    change(database, 200);
                    sql.execute("DELETE FROM items WHERE id = (SELECT max(id) FROM items)");
                    awaitMarker(sql, -round, worker);
                }
            }

            // Then
            assertThat(node.query("SELECT _key FROM \"" + TOPIC + "\" GROUP BY _key"
                                    + " HAVING count(id) > 0 AND arg_max(_value IS NULL, _offset)")
                            .rows())
                    .as("the rows whose last change is a tombstone")
                    .isNotEmpty();
            assertThat(differences(database, latestRows(chronik))).isEmpty();
            assertThat(differences(database, icebergRows())).isEmpty();
            assertThat(node.query("SELECT DISTINCT typeof(c3), typeof(c13), typeof(c14), typeof(c15), typeof(c17) FROM "
                                    + LATEST)
                            .rows())
                    .containsExactly("DECIMAL(12,2)|DATE|TIME|TIMESTAMP|TIMESTAMP WITH TIME ZONE");
        }
        TempDirs.delete(directory);
    }

    private static String type(int column) {
        return COLUMNS.get(column).getFirst();
    }

    private Service startWorker() throws IOException {
        OtherClients.install("debezium");
        page.environment("CHRONIK_BOOTSTRAP", node.process().bootstrap())
                .replace("127.0.0.1:9092", node.process().bootstrap())
                .replace("8083", String.valueOf(Ports.free(1)))
                .replace("5432", String.valueOf(server.port()))
                .program(
                        "connect-standalone.sh",
                        Service.javaScript(
                                OtherClients.classPath("debezium"), "org.apache.kafka.connect.cli.ConnectStandalone"));
        Files.writeString(
                directory.resolve("worker.properties"),
                page.block("bootstrap.servers") + "\nplugin.discovery=service_load");
        Files.writeString(directory.resolve("shop.properties"), page.block("connector.class"));
        return page.start("connect-standalone.sh");
    }

    /// Inserts, updates and deletes rows. The first five stay.
    private void change(Connection database, int times) throws SQLException {
        for (int i = 0; i < times; i++) {
            int id = random.nextInt(40);
            int column = random.nextInt(COLUMNS.size());
            List<String> values = COLUMNS.get(column);
            int choice = random.nextInt(values.size());
            boolean deletes = id >= 5 && random.nextInt(30) == 0;
            try (PreparedStatement change = database.prepareStatement(
                    deletes
                            ? "DELETE FROM items WHERE id = ?"
                            : "INSERT INTO items (id, c%d) VALUES (?, ?::%s) ON CONFLICT (id) DO UPDATE SET c%d = excluded.c%d"
                                    .formatted(column, type(column), column, column))) {
                change.setInt(1, id);
                if (!deletes) change.setString(2, choice == 0 ? null : values.get(choice));
                change.execute();
            }
        }
    }

    private void enableIcebergTable() {
        try (ManualPage iceberg = ManualPage.of("iceberg.md", directory)) {
            iceberg.environment("CHRONIK_BOOTSTRAP", node.process().bootstrap())
                    .replace("enable=true", "enable=true --config chronik.iceberg.commit.interval.ms=200")
                    .run("mode=latest");
        }
    }

    /// Inserts a row, and waits until the Iceberg table has it, and so all earlier changes.
    private void awaitMarker(Statement sql, int id, Service worker) throws SQLException {
        sql.execute("INSERT INTO items (id) VALUES (" + id + ")");
        Awaitility.await()
                .untilAsserted(() -> assertThat(icebergRows().stream().map(row -> row.get("id")))
                        .as(() -> new TableReader(node.process()).status(TOPIC) + "\n" + worker.tail())
                        .contains(String.valueOf(id)));
    }

    /// The cells that are not NULL, in PostgreSQL's notation.
    private List<Map<String, String>> icebergRows() {
        return new TableReader(node.process())
                .rows(TOPIC)
                .path(TOPIC)
                .valueStream()
                .map(row -> row.propertyStream()
                        .filter(cell -> !cell.getValue().isNull())
                        .collect(Collectors.toMap(Map.Entry::getKey, cell -> literal(cell.getValue()))))
                .toList();
    }

    private static String literal(JsonNode cell) {
        return cell.isArray()
                ? cell.valueStream().map(JsonNode::toString).collect(Collectors.joining(",", "{", "}"))
                : cell.asText();
    }

    private static List<Map<String, String>> latestRows(Connection chronik) throws SQLException {
        List<Map<String, String>> rows = new ArrayList<>();
        try (Statement query = chronik.createStatement();
                ResultSet result = query.executeQuery("SELECT * FROM " + LATEST)) {
            while (result.next()) {
                Map<String, String> row = new HashMap<>();
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++)
                    row.put(result.getMetaData().getColumnName(i), result.getString(i));
                rows.add(row);
            }
        }
        return rows;
    }

    private static List<String> differences(Connection database, List<Map<String, String>> rows) throws SQLException {
        Map<String, String> types = new HashMap<>(Map.of("large", "text", "stock", "integer"));
        for (int i = 0; i < COLUMNS.size(); i++) types.put("c" + i, type(i));
        List<String> differences = new ArrayList<>();
        for (Map<String, String> row : rows) {
            for (var column : types.entrySet()) {
                String cell = row.get(column.getKey());
                String condition = "id = %s AND %s IS NOT DISTINCT FROM ?::%s"
                        .formatted(row.get("id"), column.getKey(), column.getValue());
                if (count(database, condition, cell) == 0) differences.add(condition + " with " + cell);
            }
        }
        assertThat(rows.stream().map(row -> row.get("id")))
                .doesNotHaveDuplicates()
                .hasSize(count(database, "?::text IS NULL", null));
        return differences;
    }

    private static int count(Connection database, String condition, @Nullable String value) throws SQLException {
        try (PreparedStatement query = database.prepareStatement("SELECT count(*) FROM items WHERE " + condition)) {
            query.setString(1, value);
            try (ResultSet result = query.executeQuery()) {
                result.next();
                return result.getInt(1);
            }
        }
    }
}
