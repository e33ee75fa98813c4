package io.chronik.sql.engine;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.protocol.Failure;
import io.chronik.protocol.Json;
import io.chronik.sql.message.SqlError;
import io.chronik.sql.syntax.QueryRejected;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.syntax.SyntaxNode;
import io.chronik.sql.syntax.TableReferences;
import io.chronik.sql.table.TableColumn;
import io.chronik.sql.table.TopicTables;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.AuthorizationException;

/// The views of `information_schema`. They list the topics that the user may read, without the internal ones.
record TopicCatalog(TopicSource source, TopicTables tables, QueryDatabase database) {
    private static final String SCHEMAS = "(VALUES ('main'), ('latest')) AS schemas(table_schema)";

    enum View {
        SCHEMATA,
        TABLES,
        COLUMNS;

        static View named(String name) {
            for (View view : values()) if (view.name().equalsIgnoreCase(name)) return view;
            throw new QueryRejected(
                    SqlError.Kind.UNKNOWN_TABLE,
                    "information_schema has no table " + EngineErrors.shortened(name)
                            + "; it has schemata, tables and columns");
        }
    }

    /// The SELECT behind one use of a view. Its rows are stored in `schema`.
    String select(View view, TableReferences.Use use, String schema) throws SQLException {
        String catalog = "SELECT " + SqlNames.literal(QueryDatabase.NAME);
        return switch (view) {
            case SCHEMATA -> catalog + " AS catalog_name, table_schema AS schema_name FROM " + SCHEMAS;
            case TABLES ->
                catalog + " AS table_catalog, table_schema, cells[1] AS table_name, if(table_schema ="
                        + " 'main', 'BASE TABLE', 'VIEW') AS table_type FROM " + SCHEMAS + ", "
                        + store(schema, names().map(List::of).toList());
            case COLUMNS ->
                catalog + " AS table_catalog, table_schema, cells[1] AS table_name, cells[2] AS"
                        + " column_name, cells[3]::INTEGER AS ordinal_position, NULL::VARCHAR AS column_default, 'YES' AS"
                        + " is_nullable, cells[4] AS data_type FROM " + SCHEMAS + ", "
                        + store(schema, columnsOf(names().filter(wanted(use)).toList()));
        };
    }

    private Stream<String> names() {
        return source.topics().stream()
                .filter(topic -> topic.isReadable() && !topic.isInternal())
                .map(ScannedTopic::name);
    }

    /// The topics share the bytes that are read to find columns, so that a list of many does not take long.
    private List<List<String>> columnsOf(List<String> topics) {
        return topics.stream()
                .flatMap(topic -> columnsOf(topic, TopicTables.SURVEY_BYTES / topics.size()))
                .toList();
    }

    private Stream<List<String>> columnsOf(String topic, long maxBytes) {
        List<TableColumn> columns;
        try {
            columns = tables.describe(topic, maxBytes);
        } catch (Failure e) {
            // An ACL may have changed since the topics were listed.
            if (!(e.getCause() instanceof AuthorizationException)) throw e;
            return Stream.of();
        }
        return IntStream.range(0, columns.size())
                .mapToObj(i -> List.of(
                        topic,
                        columns.get(i).name(),
                        String.valueOf(i + 1),
                        columns.get(i).type()));
    }

    /// Finding a topic's columns reads its records, so `table_name = 'a'` and `table_name IN ('a', 'b')` are
    /// applied first.
    private static Predicate<String> wanted(TableReferences.Use use) {
        if (!use.query().child("from_table").equals(use.table()) || use.table().has("column_name_alias"))
            return _ -> true;
        SyntaxNode where = use.query().child("where_clause");
        for (SyntaxNode condition : where.type().equals("CONJUNCTION_AND") ? where.list("children") : List.of(where)) {
            List<SyntaxNode> operands = switch (condition.type()) {
                case "COMPARE_EQUAL" -> List.of(condition.child("left"), condition.child("right"));
                case "COMPARE_IN" -> condition.list("children");
                default -> List.of();
            };
            if (operands.isEmpty()) continue;
            List<String> column = operands.getFirst().columnNames();
            List<SyntaxNode> literals =
                    operands.stream().skip(1).map(each -> each.child("literal")).toList();
            if ((column.equals(List.of("table_name")) || column.equals(List.of(use.alias(), "table_name")))
                    && literals.stream()
                            .allMatch(literal -> literal.text("kind").equals("STRING")))
                return literals.stream().map(literal -> literal.text("text")).collect(Collectors.toSet())::contains;
        }
        return _ -> true;
    }

    private String store(String schema, List<List<String>> rows) throws SQLException {
        String table = schema + ".catalog_rows";
        try (var statement = database.prepare(
                "CREATE TABLE " + table + " AS SELECT unnest(from_json($1::VARCHAR, '[[\"VARCHAR\"]]')) AS cells",
                List.of(Optional.of(Json.line(rows))))) {
            statement.execute();
        }
        return table;
    }
}
