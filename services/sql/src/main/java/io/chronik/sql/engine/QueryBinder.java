package io.chronik.sql.engine;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.protocol.Failure;
import io.chronik.sql.message.SqlQuery;
import io.chronik.sql.prune.Pruning;
import io.chronik.sql.syntax.ColumnUses;
import io.chronik.sql.syntax.QueryRejected;
import io.chronik.sql.syntax.Rewrite;
import io.chronik.sql.syntax.SqlNames;
import io.chronik.sql.syntax.StatementText;
import io.chronik.sql.syntax.SyntaxNode;
import io.chronik.sql.syntax.TableReferences;
import io.chronik.sql.table.ScanBounds;
import io.chronik.sql.table.TableColumn;
import io.chronik.sql.table.TopicTables;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/// Opens the topics that a statement names, and creates a pruned view for each use of one.
final class QueryBinder {
    private static final int MAX_USES = 1_000;
    private static final int MAX_LISTED_PARTITIONS = 32;

    private final QueryDatabase database;
    private final TopicTables tables;
    private final SqlQuery query;
    private final TopicNames topicNames;
    private final TopicCatalog catalog;
    private final QuotedFields quotedFields;
    private StatementText text;
    private SyntaxNode statement;
    private TableReferences references;
    private QueryParameters parameters;
    private boolean hasSearchedSpellings;
    private Map<String, String> nanosecondNames = Map.of();
    private final Map<TableReferences.Use, TopicNames.Target> targets = new LinkedHashMap<>();

    QueryBinder(QueryDatabase database, TopicSource source, TopicTables tables, StatementText text, SqlQuery query)
            throws SQLException, IOException {
        this.database = database;
        this.tables = tables;
        this.query = query;
        topicNames = new TopicNames(source, tables);
        catalog = new TopicCatalog(source, tables, database);
        parse(text);
        quotedFields = new QuotedFields(text, statement, this::qualifiersOf);
    }

    private void parse(StatementText newText) throws SQLException, IOException {
        text = newText;
        statement = database.parse(text);
        references = new TableReferences(statement);
        if (references.uses().size() > MAX_USES)
            throw QueryRejected.notSupported("a query can name tables at most " + MAX_USES + " times");
        parameters = new QueryParameters(statement, query.parameters(), query.output() != SqlQuery.Output.COLUMNS);
        tables.require(references.mentionedNames());
        targets.clear();
        for (TableReferences.Use use : references.uses())
            targets.put(use, topicNames.resolve(use.table().path()));
    }

    boolean mayStopEarly() {
        return ColumnUses.mayStopEarly(statement);
    }

    boolean parsesJson() {
        return ColumnUses.mayParseJson(statement);
    }

    /// From now on, comparisons and functions get these columns in microseconds, because DuckDB has few for
    /// nanoseconds. Returns whether that changes the statement.
    ///
    /// @param names the type in microseconds, by lower-case name
    boolean computeInMicroseconds(Map<String, String> names) {
        if (names.equals(nanosecondNames)
                || ColumnUses.operands(statement, names.keySet()).isEmpty()) return false;
        nanosecondNames = names;
        return true;
    }

    /// Starts the transaction in which the query must run, because its `now()` has set the bounds. Rolling it back
    /// removes the views.
    /// With `hasAllColumns`, views have columns that the query does not name, so that errors can suggest them.
    BoundQuery bind(boolean hasAllColumns) throws SQLException, IOException {
        resolveQuotedFields();
        Map<SyntaxNode, Predicate<String>> mentioned = new HashMap<>();
        Map<SyntaxNode, List<TableColumn>> columns = new HashMap<>();
        targets.forEach((use, target) -> {
            if (!(target instanceof TopicNames.OfTopic topic)) return;
            Optional<Set<String>> names = hasAllColumns ? Optional.empty() : references.columnsOf(use);
            Predicate<String> isMentioned =
                    name -> names.isEmpty() || names.get().contains(SqlNames.fold(name)) || quotedFields.mayMean(name);
            mentioned.put(use.table(), isMentioned);
            columns.put(
                    use.table(),
                    columnsOf(use.table(), topic).stream()
                            .filter(column -> isMentioned.test(column.name()))
                            .toList());
        });
        List<SyntaxNode> fractions = QuotedFractions.in(statement, places -> typeAt(places, columns));
        database.execute("BEGIN");
        Map<SyntaxNode, ScanBounds> bounds =
                Pruning.boundsOf(statement, references, new PruningFacts(database, parameters, columns));
        List<String> scans = new ArrayList<>();
        Map<SyntaxNode, String> schemas = createViews((use, schema) -> switch (requireNonNull(targets.get(use))) {
            case TopicNames.OfCatalog listing -> catalog.select(listing.view(), use, schema);
            case TopicNames.OfTopic topic -> {
                ScanBounds needed = bounds.getOrDefault(use.table(), ScanBounds.ALL);
                scans.add((topic.isLatest() ? "latest." : "")
                        + describe(topic.table().topic(), needed));
                yield topic.select(needed, requireNonNull(mentioned.get(use.table())));
            }
        });
        Rewrite rewrite = rewrite(schemas);
        for (SyntaxNode text : fractions) rewrite.replaceConstant(text, QuotedFractions.numberOf(text));
        return new BoundQuery(checked("(" + rewrite.text() + "\n)"), rewrite, parameters, scans);
    }

    /// Comes first, so that pruning and the other rewrites see the columns that the query reads.
    private void resolveQuotedFields() throws SQLException, IOException {
        if (!hasSearchedSpellings && quotedFields.lacksSpelling(topicFields())) {
            hasSearchedSpellings = true;
            var _ = tables.findField();
            tables.restart();
        }
        String resolved = quotedFields.resolve(topicFields());
        if (!resolved.equals(text.text())) parse(new StatementText(resolved));
    }

    private List<QuotedFields.Table> topicFields() {
        List<QuotedFields.Table> fields = new ArrayList<>();
        targets.forEach((use, target) -> {
            if (!(target instanceof TopicNames.OfTopic topic)) return;
            var _ = columnsOf(use.table(), topic);
            fields.add(new QuotedFields.Table(
                    use.alias(), use.table().path(), topic.table().columnsByField()));
        });
        return fields;
    }

    /// Prepares the statement over empty views, in a transaction of its own, because an error aborts that.
    private Optional<String> typeAt(List<SyntaxNode> places, Map<SyntaxNode, List<TableColumn>> columns)
            throws SQLException {
        database.execute("BEGIN");
        try {
            Rewrite probe =
                    rewrite(createViews((use, schema) -> targets.get(use) instanceof TopicNames.OfCatalog listing
                            ? catalog.select(listing.view(), use, schema)
                            : emptySelect(requireNonNull(columns.get(use.table())))));
            int number = parameters.values().size() + 1;
            places.forEach(place -> probe.replaceConstant(place, "$" + number));
            try (var prepared = database.prepare(checked("(" + probe.text() + "\n)"), List.of())) {
                return Optional.of(prepared.getParameterMetaData().getParameterTypeName(number))
                        .filter(type -> !type.equals("INVALID") && !type.equals("UNKNOWN"));
            }
        } catch (SQLException | IOException | QueryRejected _) {
            return Optional.empty(); // If the statement is wrong, it says so itself.
        } finally {
            database.rollBack();
        }
    }

    private static String emptySelect(List<TableColumn> columns) {
        StringJoiner select = new StringJoiner(", ", "SELECT ", "").setEmptyValue("SELECT NULL");
        columns.forEach(column -> select.add("NULL::" + column.type() + " AS " + column.quotedName()));
        return select.toString();
    }

    private interface Select {
        String of(TableReferences.Use use, String schema) throws SQLException, IOException;
    }

    /// Returns the schema of each table's view.
    private Map<SyntaxNode, String> createViews(Select select) throws SQLException, IOException {
        Map<SyntaxNode, String> schemas = new LinkedHashMap<>();
        for (TableReferences.Use use : targets.keySet()) {
            String schema = BoundQuery.SCHEMA_PREFIX + schemas.size();
            schemas.put(use.table(), schema);
            database.execute("CREATE SCHEMA " + schema);
            database.execute("CREATE VIEW " + schema + "."
                    + SqlNames.quoted(use.table().path().getLast()) + " AS " + select.of(use, schema));
        }
        return schemas;
    }

    /// The sample covers all partitions, so that columns do not depend on conditions. If that fails, it covers those
    /// that the query seems to need. This is only a guess, because exact pruning needs the columns.
    private List<TableColumn> columnsOf(SyntaxNode table, TopicNames.OfTopic topic) {
        try {
            return topic.table().columns();
        } catch (Failure unavailable) {
            var facts = new PruningFacts(database, parameters, Map.of(table, TableColumn.FIXED));
            ScanBounds guess = Pruning.boundsOf(statement, references, facts).getOrDefault(table, ScanBounds.ALL);
            List<Integer> all = topic.table().topic().partitions();
            List<Integer> needed = all.stream().filter(guess.partitions()::test).toList();
            if (topic.isLatest() || needed.size() == all.size()) throw unavailable;
            topic.table().sampleOnly(needed);
            return topic.table().columns();
        }
    }

    private Rewrite rewrite(Map<SyntaxNode, String> schemas) throws SQLException {
        Rewrite rewrite = new Rewrite(text);
        rewrite.moveTables(schemas);
        parameters.rewrite(rewrite);
        for (SyntaxNode node : statement.all()) {
            int qualifiers = qualifiersOf(node.columnNames());
            if (qualifiers > 0) rewrite.dropQualifier(node, qualifiers);
        }
        Set<String> macros = new HashSet<>();
        // A record that is not JSON has no fields, and must not fail the query.
        for (SyntaxNode column : ColumnUses.readAsJson(statement)) wrap(column, "JSON", rewrite, macros);
        for (SyntaxNode column : ColumnUses.operands(statement, nanosecondNames.keySet()))
            wrap(column, requireNonNull(nanosecondNames.get(column.columnNames().getLast())), rewrite, macros);
        return rewrite;
    }

    private void wrap(SyntaxNode column, String type, Rewrite rewrite, Set<String> macros) throws SQLException {
        String macro = BoundQuery.MACRO_PREFIX + type.toLowerCase(Locale.ROOT);
        if (macros.add(macro))
            database.execute("CREATE MACRO " + macro + "(x) AS " + (type.equals("JSON") ? "TRY_CAST" : "CAST")
                    + "(x AS " + type + ")");
        rewrite.wrap(column, macro);
    }

    /// How many names precede the table's own in a column such as `latest.orders.id` or `shop.orders.id`. It is 0 if
    /// the first name is an alias, because the others are then a column and its fields.
    private int qualifiersOf(List<String> column) {
        for (TableReferences.Use use : targets.keySet()) {
            if (column.size() < 3 || use.table().has("alias")) continue;
            List<String> path = use.table().path().stream().map(SqlNames::fold).toList();
            int count = 0;
            if (column.size() > path.size() && column.subList(0, path.size()).equals(path)) count = path.size() - 1;
            else if (TopicNames.isSchema(column.getFirst()) && column.get(1).equals(use.alias())) count = 1;
            if (count > 0) return isAlias(column.getFirst()) ? 0 : count;
        }
        return 0;
    }

    private boolean isAlias(String name) {
        return statement.all().stream()
                .anyMatch(node -> TableReferences.aliasOf(node).equals(name));
    }

    /// Parses the text that will run, so that a mistake in the rewrite cannot let anything through.
    private String checked(String sql) throws SQLException, IOException {
        SyntaxNode rewritten = database.parse(new StatementText("SELECT * FROM " + sql));
        for (TableReferences.Use use : new TableReferences(rewritten).uses()) {
            List<String> path = use.table().path();
            if (path.size() != 2 || !path.getFirst().matches(BoundQuery.SCHEMA_PREFIX + "\\d+"))
                throw QueryRejected.notSupported("cannot use the table " + String.join(".", path) + " in this place");
        }
        return sql;
    }

    private static String describe(ScannedTopic topic, ScanBounds bounds) {
        List<Integer> partitions =
                topic.partitions().stream().filter(bounds.partitions()::test).toList();
        String which = partitions.size() == topic.partitionCount()
                ? "all partitions"
                : partitions.size() > MAX_LISTED_PARTITIONS
                        ? partitions.size() + " partitions"
                        : "partitions " + partitions;
        return topic.name() + ": " + which
                + describe("offsets", bounds.offsets(), Long::toString)
                + describe(
                        "timestamps",
                        bounds.timestamps(),
                        ms -> Instant.ofEpochMilli(ms).toString());
    }

    private static String describe(String axis, ScanBounds.Interval interval, LongFunction<String> format) {
        if (interval.isEmpty()) return ", no " + axis;
        if (interval.equals(ScanBounds.Interval.ALL)) return ", all " + axis;
        return ", " + axis
                + (interval.first() == Long.MIN_VALUE ? "" : " from " + format.apply(interval.first()))
                + (interval.last() == Long.MAX_VALUE ? "" : " through " + format.apply(interval.last()));
    }
}
