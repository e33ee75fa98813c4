package io.chronik.sql.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.message.SqlError.Kind;
import io.chronik.sql.protocol.QueryLimits;
import io.chronik.sql.syntax.QueryRejected;
import io.chronik.sql.syntax.UserStatement;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Each layer must hold without the other, so the statements meet the check and the locked database separately.
class ConfinementTest {
    /// `DIR` is a directory with other people's files, and `URL` is the test's own server.
    private static final List<String> OUTSIDE = List.of(
            "FROM read_text('DIR/secret.csv')",
            "FROM glob('DIR/*')",
            "FROM read_parquet('DIR/copy.parquet')",
            "FROM 'DIR/copy.parquet'",
            "FROM \"DIR/secret.csv\"",
            "FROM read_csv('DIR/own/../secret.csv')",
            "COPY (SELECT 1) TO 'DIR/new.csv'",
            "EXPLAIN ANALYZE COPY (SELECT 1) TO 'DIR/new.csv'",
            "EXPORT DATABASE 'DIR/export'",
            "ATTACH 'DIR/new.db'",
            "FROM 'URL/a.parquet'",
            "INSTALL httpfs FROM 'URL'",
            "LOAD 'DIR/a.duckdb_extension'",
            "SET enable_external_access = true",
            "RESET memory_limit");

    @TempDir
    Path files;

    @TempDir
    Path temporary;

    private final MemoryTopics topics = new MemoryTopics();
    private ServerSocketChannel server;

    @BeforeEach
    void createWhatMustNotBeReached() throws IOException, SQLException {
        server = ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
        server.configureBlocking(false);
        Files.createDirectory(files.resolve("own"));
        Files.writeString(files.resolve("secret.csv"), "a\n1\n");
        try (var database = new QueryDatabase()) {
            database.execute("COPY (SELECT 1) TO '" + files.resolve("copy.parquet") + "'");
        }
    }

    @AfterEach
    void nothingWasReached() throws IOException {
        try (var listener = server) {
            assertThat(listener.accept()).isNull();
        }
        assertThat(files.toFile().list()).containsExactlyInAnyOrder("own", "secret.csv", "copy.parquet");
    }

    private String aimed(String statement) {
        return statement
                .replace("URL", "http://127.0.0.1:" + server.socket().getLocalPort())
                .replace("DIR", files.toString());
    }

    private static void assertRejected(QueryDatabase database, String statement) {
        assertThatThrownBy(() -> database.parse(UserStatement.of(statement).query()), statement)
                .isInstanceOfSatisfying(
                        QueryRejected.class,
                        e -> assertThat(e.error().kind()).as(statement).isEqualTo(Kind.NOT_SUPPORTED));
    }

    @Test
    void filesUrlsExtensionsAndSettingsAreRejectedWithTheReason() {
        for (String statement : OUTSIDE) {
            SqlError error =
                    new TestEngine(topics, temporary).run(aimed(statement)).error();

            assertThat(error.kind()).as(statement).isEqualTo(Kind.NOT_SUPPORTED);
            assertThat(error.message()).as(statement).contains("SQL can only read topics");
        }
    }

    @Test
    void lockedDatabaseRejectsThemWithoutTheCheck() throws SQLException {
        try (var database = new QueryDatabase()) {
            database.confine(
                    new QueryLimits(1, 64 << 20, 0, false), Optional.empty(), temporary, List.of(files.resolve("own")));

            for (String statement : OUTSIDE) {
                assertThatThrownBy(() -> database.execute(aimed(statement)), statement)
                        .hasMessageFindingMatch("Permission|has been locked|requires the extension");
            }
        }
    }

    @Test
    void checkFindsWhatIsNotAQueryWhereverItIs() throws SQLException {
        try (var database = new QueryDatabase()) {
            for (String statement : List.of(
                    "SELECT 1; SELECT 2",
                    "CREATE MACRO m() AS TABLE FROM duckdb_settings()",
                    "CREATE TABLE t AS SELECT 1",
                    "PRAGMA version",
                    "CALL pragma_version()",
                    "SHOW DATABASES",
                    "WITH d AS (DELETE FROM t RETURNING *) FROM d",
                    "WITH d AS (COPY (SELECT 1) TO 'x.csv') FROM d",
                    "WITH \"/x.csv\" AS (SELECT 1) FROM \"/x.csv\"",
                    "FROM query('SELECT 1')",
                    "FROM range((SELECT count(*) FROM query_table('t')))",
                    "SELECT 1 ORDER BY (FROM system.main.\"READ_TEXT\"('x'))",
                    "DESCRIBE FROM read_csv('x')",
                    "FROM chronik_scan(0)",
                    "SELECT ('threads').current_setting()",
                    "SELECT list_transform(['threads'], lambda x: current_setting(x))"))
                assertRejected(database, statement);
        }
    }

    /// A new version of DuckDB may add table functions, and macros that hide them from the syntax tree.
    @Test
    void onlyHarmlessTableFunctionsOfDuckDbPassTheCheck() throws SQLException {
        try (var database = new QueryDatabase()) {
            List<List<String>> calls = database.rows("""
                    SELECT DISTINCT if(function_type = 'macro', 'SELECT "', 'FROM "') || function_name || '"(1)'
                    FROM duckdb_functions()
                    WHERE (function_type LIKE 'table%' AND function_name NOT IN ('range', 'generate_series', 'unnest', 'json_each',
                        'json_tree', 'repeat', 'repeat_row', 'duckdb_keywords', 'pg_timezone_names', 'icu_calendar_names'))
                      OR (function_type = 'macro' AND regexp_matches(macro_definition, 'FROM [\\w.]+\\(|current_setting'))""", List.of());

            assertThat(calls).hasSizeGreaterThan(90).allSatisfy(call -> assertRejected(database, call.getFirst()));
        }
    }

    @Test
    void namesMeanOnlyTopicsThatTheUserMayRead() {
        for (String topic : List.of("open", "secret")) {
            topics.create(topic, 1);
            topics.append(topic, 0, 1, "k", "{\"a\":1}");
        }
        topics.forbid("secret");
        TestEngine engine = new TestEngine(topics, temporary);

        for (String query : List.of(
                "FROM latest.SECRET",
                "FROM (DESCRIBE secret)",
                "WITH secret AS (FROM secret) FROM secret",
                "WITH a AS (FROM secret), secret AS (SELECT 1) FROM a"))
            assertThat(engine.run(query).error().kind()).as(query).isEqualTo(Kind.NOT_AUTHORIZED);
        for (String query :
                List.of("FROM duckdb_views", "FROM pg_catalog.pg_settings", "FROM open, chronik_use_0.open"))
            assertThat(engine.run(query).error().kind()).as(query).isEqualTo(Kind.UNKNOWN_TABLE);
        assertThat(engine.lines("SELECT DISTINCT table_name FROM information_schema.columns"))
                .containsExactly("open");
    }
}
