package io.chronik.sql.engine;

import static java.util.Objects.requireNonNullElse;

import io.chronik.sql.message.SqlError;
import io.chronik.sql.protocol.QueryLimits;
import io.chronik.sql.syntax.QueryRejected;
import io.chronik.sql.syntax.ReadOnlyCheck;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.syntax.StatementText;
import io.chronik.sql.syntax.SyntaxNode;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Collectors;
import org.duckdb.ChronikDriverGaps;
import org.duckdb.DuckDBConnection;
import org.duckdb.DuckDBDriver;
import org.duckdb.DuckDBPreparedStatement;

/// The DuckDB database of one query, in memory. One thread uses it; any thread may call [#interrupt].
public final class QueryDatabase implements AutoCloseable {
    /// Errors name the database, and `information_schema` shows it.
    static final String NAME = "memory";

    private final DuckDBConnection connection;

    /// Takes tens of milliseconds, and can be done before the query is known.
    public QueryDatabase() throws SQLException {
        Properties settings = new Properties();
        for (String off : List.of(
                "autoinstall_known_extensions",
                "autoload_known_extensions",
                "allow_community_extensions",
                "allow_persistent_secrets")) settings.setProperty(off, "false");
        settings.setProperty("threads", "1");
        settings.setProperty(DuckDBDriver.JDBC_STREAM_RESULTS, "true");
        connection = (DuckDBConnection) new DuckDBDriver().connect("jdbc:duckdb:", settings);
        // Loads ICU's zones and the parser's grammar.
        execute("SET TimeZone = 'UTC'; SET Calendar = 'gregorian'; SET errors_as_json = true;"
                + " SET catalog_error_max_schemas = 0; SET max_streaming_buffer_size = '1MB'");
    }

    /// After this, no statement can change a setting, load an extension, or reach files outside of `directories`.
    void confine(QueryLimits limits, Optional<String> timeZone, Path spill, List<Path> directories)
            throws SQLException {
        if (timeZone.isPresent()) setTimeZone(timeZone.get());
        String allowed = directories.stream()
                .map(directory -> SqlNames.literal(directory + "/"))
                .collect(Collectors.joining(", "));
        execute("SET threads = " + limits.threads()
                + "; SET memory_limit = '" + limits.memoryBytes() + "B'"
                + "; SET temp_directory = " + SqlNames.literal(limits.spillBytes() == 0 ? "" : spill.toString())
                + "; SET max_temp_directory_size = '" + limits.spillBytes() + "B'"
                + "; SET allowed_directories = [" + allowed + "]"
                + "; SET enable_external_access = false; SET lock_configuration = true");
    }

    private void setTimeZone(String zone) {
        try {
            if (zone.matches("[\\w/+:-]{1,64}")) {
                execute("SET TimeZone = " + SqlNames.literal(zone));
                return;
            }
        } catch (SQLException _) {
            // Reported below.
        }
        throw new QueryRejected(
                SqlError.Kind.INVALID, "unknown time zone " + zone + "; use a name such as UTC or Europe/Berlin");
    }

    DuckDBConnection connection() {
        return connection;
    }

    void execute(String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }

    /// Ends the transaction, if there is one.
    void rollBack() throws SQLException {
        try {
            execute("ROLLBACK");
        } catch (SQLException e) {
            if (!String.valueOf(e.getMessage()).contains("no transaction is active")) throw e;
        }
    }

    /// The arguments are converted like string literals.
    DuckDBPreparedStatement prepare(String sql, List<Optional<String>> arguments) throws SQLException {
        DuckDBPreparedStatement statement = connection.prepare(sql);
        try {
            QueryParameters.requireUnrounded(sql, statement, arguments);
            for (int i = 0; i < arguments.size(); i++)
                statement.setString(i + 1, arguments.get(i).orElse(null));
        } catch (SQLException | QueryRejected e) {
            statement.close();
            throw e;
        }
        return statement;
    }

    /// Use it for small results. NULL is an empty text.
    List<List<String>> rows(String sql, List<Optional<String>> arguments) throws SQLException {
        List<List<String>> rows = new ArrayList<>();
        try (DuckDBPreparedStatement statement = prepare(sql, arguments);
                ResultSet result = statement.executeQuery()) {
            int columns = result.getMetaData().getColumnCount();
            while (result.next()) {
                List<String> row = new ArrayList<>();
                while (row.size() < columns) row.add(requireNonNullElse(result.getString(row.size() + 1), ""));
                rows.add(row);
            }
        }
        return rows;
    }

    /// The syntax tree of exactly one statement that passes [ReadOnlyCheck]. Nothing is bound or run.
    SyntaxNode parse(StatementText text) throws SQLException, IOException {
        SyntaxNode parsed = SyntaxNode.parse(rows(
                        "SELECT json_serialize_sql($1::VARCHAR, skip_null := true, skip_empty := true)::VARCHAR",
                        List.of(Optional.of(text.text())))
                .getFirst()
                .getFirst());
        if (parsed.isSet("error")) throw EngineErrors.ofParser(parsed, text);
        if (parsed.list("statements").size() != 1)
            throw QueryRejected.notSupported("a query must be exactly one statement; send them one at a time");
        SyntaxNode statement = parsed.list("statements").getFirst();
        ReadOnlyCheck.check(statement);
        return statement;
    }

    /// Makes the running statement fail. A statement that starts later is not affected.
    void interrupt() {
        try {
            ChronikDriverGaps.interrupt(connection);
        } catch (SQLException _) {
            // The database is closed.
        }
    }

    @Override
    public void close() throws SQLException {
        connection.close();
        // The driver keeps a list of all functions that were ever registered.
        DuckDBDriver.clearFunctionsRegistry();
    }
}
