package io.chronik.sql.table;

import io.chronik.admin.scan.TopicSource;
import io.chronik.protocol.Failure;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.table.columns.ScanColumn;
import io.chronik.sql.table.columns.SqlTypes;
import io.chronik.sql.table.scan.LogReads;
import io.chronik.sql.table.scan.ScanCounters;
import io.chronik.sql.table.scan.ScanFunction;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.DoublePredicate;
import java.util.function.Function;
import org.duckdb.DuckDBConnection;

/// The topics of one query. Their columns begin with those of a sample, and widen until they hold every record that the
/// query covers (`docs/design/queries.md`). When a method says that they have changed, get the SQL texts again and run
/// the query again: the end offsets stay, and the counts start from zero.
///
/// [#stats], [#failure] and [#cancel] are thread-safe; one thread calls the other methods.
public final class TopicTables {
    /// The table function that the SQL texts call.
    public static final String FUNCTION = ScanFunction.NAME;

    /// How much of a topic is read for its columns alone. This bounds the time that a typing error takes.
    public static final long SURVEY_BYTES = 1L << 30;

    /// A run that ends early finds only the next record that does not fit. After so many, all are surveyed.
    private static final int RUNS_UNTIL_SURVEY = 3;

    private final TableContext context;
    private final Map<String, LogTable> tables = new ConcurrentSkipListMap<>();
    private final Set<String> names = ConcurrentHashMap.newKeySet();
    private int widenings;
    private boolean hasWidened;

    /// The tables for a copy. Registers the table function.
    public TopicTables(DuckDBConnection connection, TopicSource source) throws SQLException {
        this(connection, source, TableCopies.NONE, 1, false);
    }

    /// The tables for a query. Registers the table function.
    public TopicTables(DuckDBConnection connection, TopicSource source, TableCopies copies, int threads)
            throws SQLException {
        this(connection, source, copies, threads, true);
    }

    private TopicTables(
            DuckDBConnection connection, TopicSource source, TableCopies copies, int threads, boolean isQuery)
            throws SQLException {
        LogReads reads = new LogReads(source);
        context = new TableContext(
                reads, new ScanFunction(connection, reads), copies, new QueryCut(reads), names, threads, isQuery);
    }

    /// Fields of these lower-case names become columns even beyond the limits. Call it before any table is used.
    public void require(Set<String> columnNames) {
        names.addAll(columnNames);
    }

    /// The same object for the same name, and empty if there is no topic of exactly this name. The topics that are
    /// open when the first is used end at one cut.
    ///
    /// @throws Failure if the principal may not read the topic
    public Optional<TopicTable> open(String name) {
        if (!tables.containsKey(name)) {
            context.reads().call(source -> source.find(name)).ifPresent(topic -> {
                context.cut().include(topic);
                tables.put(name, new LogTable(topic, context));
            });
        }
        return Optional.ofNullable(tables.get(name));
    }

    /// The columns of a topic, from up to about `maxBytes` of it. Empty if there is no such topic.
    ///
    /// @throws Failure if the principal may not read the topic
    public List<TableColumn> describe(String name, long maxBytes) {
        // Apart from the tables that the query reads, whose SQL texts may exist already.
        Optional<LogTable> found =
                context.reads().call(source -> source.find(name)).map(topic -> new LogTable(topic, context));
        if (found.isEmpty()) return List.of();
        LogTable table = found.get();
        var _ = table.columns();
        table.surveyAll(maxBytes, false);
        table.restart();
        tables.putIfAbsent(name, table);
        return table.columns();
    }

    /// Whether the scans have met records that need other columns, such as 1.5 among integers, or a new field. Call it
    /// before rows are sent, because those records' values are NULL in them.
    public boolean isOutdated() {
        boolean isOutdated = false;
        for (LogTable table : tables.values()) isOutdated |= table.isOutdated();
        hasWidened |= isOutdated;
        return isOutdated;
    }

    /// Gives the tables the columns that their scans have turned out to need. Returns whether they have changed.
    public boolean widenColumns() {
        if (!isOutdated()) return false;
        if (++widenings >= RUNS_UNTIL_SURVEY)
            tables.values()
                    .forEach(table ->
                            table.surveyScanned(widenings > RUNS_UNTIL_SURVEY ? Long.MAX_VALUE : SURVEY_BYTES));
        restart();
        return true;
    }

    public boolean hasWidened() {
        return hasWidened;
    }

    /// Uses what earlier queries have found. Only a query that reads all that it covers may call this, because it would
    /// find the same. Returns whether the columns have changed.
    public boolean recall() {
        tables.values().forEach(LogTable::recall);
        return restartIfOutdated();
    }

    /// Reads the records that the query covers, unless its scans have. Returns whether the columns have changed.
    ///
    /// @param isWanted by how much of a table its scans have read, from 0 to 1
    /// @param reportsLimit whether the result gets a note if there are too many records
    public boolean survey(DoublePredicate isWanted, long maxBytes, boolean reportsLimit) {
        for (LogTable table : tables.values()) {
            long planned = table.counters().offsetsPlanned.get();
            long done = table.counters().offsetsDone.get();
            if (done >= planned || !isWanted.test((double) done / planned)) continue;
            if (!table.surveyScanned(maxBytes) && reportsLimit) table.onPartlySurveyed();
        }
        return restartIfOutdated();
    }

    /// Looks for a field that DuckDB does not know, also in records that the query does not cover. Returns whether the
    /// columns have changed.
    public boolean findField() {
        tables.values().forEach(table -> table.surveyAll(SURVEY_BYTES, true));
        return restartIfOutdated();
    }

    private boolean restartIfOutdated() {
        boolean isOutdated = isOutdated();
        if (isOutdated) restart();
        return isOutdated;
    }

    /// Prepares a run without Parquet copies, and returns false if this one has used none.
    public boolean avoidCopies() {
        boolean hasUsed = false;
        for (LogTable table : tables.values()) hasUsed |= table.avoidCopies();
        if (hasUsed) restart();
        return hasUsed;
    }

    /// Whether a JSON function could have rounded a number.
    public boolean hasReadLongFraction() {
        return tables.values().stream().anyMatch(LogTable::hasReadLongFraction);
    }

    /// Prepares another run.
    public void restart() {
        tables.values().forEach(LogTable::restart);
    }

    /// Prepares another run after records were deleted that a scan needed. It begins at the new start offsets.
    public void reopen() {
        context.reads().recover();
        tables.values().forEach(LogTable::reopen);
    }

    /// The SQL type in microseconds, for the lower-case name of each column or field that has nanoseconds.
    public Map<String, String> nanosecondNames() {
        Map<String, String> types = new HashMap<>();
        for (LogTable table : tables.values()) {
            for (ScanColumn column : table.scanColumns())
                SqlTypes.addNanosecondNames(column.name(), column.type(), types);
        }
        return types;
    }

    /// Why a column may not have the type, or may not exist, that a failed query expects.
    public List<String> columnNotes() {
        return tables.values().stream()
                .flatMap(table -> table.columnNotes().stream())
                .toList();
    }

    /// Why a scan failed. If there is one, report it instead of DuckDB's error.
    public Optional<Failure> failure() {
        return context.reads().failure();
    }

    /// @param notes about the whole query; the first topic has them
    public SqlStats stats(long elapsedMs, List<String> notes) {
        List<SqlStats.Topic> topics = new ArrayList<>();
        for (LogTable table : tables.values())
            table.stats(topics.isEmpty() ? notes : List.of()).ifPresent(topics::add);
        long planned = sum(counters -> counters.offsetsPlanned);
        long copied = sum(counters -> counters.copiedRecords);
        return new SqlStats(
                elapsedMs,
                planned,
                Math.min(planned, sum(counters -> counters.offsetsDone)),
                sum(counters -> counters.logRecords) + copied,
                context.reads().bytes(),
                copied,
                topics);
    }

    /// Makes running and later reads fail at once.
    public void cancel() {
        context.reads().cancel();
    }

    private long sum(Function<ScanCounters, AtomicLong> counter) {
        return tables.values().stream()
                .mapToLong(table -> counter.apply(table.counters()).get())
                .sum();
    }
}
