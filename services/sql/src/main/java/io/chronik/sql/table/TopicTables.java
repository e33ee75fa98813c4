package io.chronik.sql.table;

import io.chronik.admin.Failure;
import io.chronik.admin.scan.TopicSource;
import io.chronik.sql.message.SqlStats;
import io.chronik.sql.table.scan.LogReads;
import io.chronik.sql.table.scan.ScanCounters;
import io.chronik.sql.table.scan.ScanFunction;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.duckdb.DuckDBConnection;

/// The topics of one query. [#stats], [#failure] and [#cancel] are thread-safe; one thread calls the other methods.
public final class TopicTables {
    /// The table function that the SQL texts call.
    public static final String FUNCTION = ScanFunction.NAME;

    private static final int MAX_WIDENINGS = 3;

    private final LogReads reads;
    private final ScanFunction function;
    private final TableCopies copies;
    private final Map<String, LogTable> tables = new ConcurrentSkipListMap<>();
    private int widenings;

    /// Registers the table function.
    public TopicTables(DuckDBConnection connection, TopicSource source, TableCopies copies) throws SQLException {
        reads = new LogReads(source);
        function = new ScanFunction(connection, reads);
        this.copies = copies;
    }

    /// The same object for the same name, and empty if there is no topic of exactly this name.
    ///
    /// @throws Failure if the principal may not read the topic
    public Optional<TopicTable> open(String name) {
        if (!tables.containsKey(name))
            reads.call(source -> source.find(name))
                    .ifPresent(topic -> tables.put(name, new LogTable(topic, reads, function, copies)));
        return Optional.ofNullable(tables.get(name));
    }

    /// Call this when the first rows are ready, before any is sent. If it returns true, the scans have met values
    /// that need wider column types, such as 1.5 among integers: get the SQL texts again, and run the query again.
    /// The end offsets stay, and the counts start from zero. It returns true at most three times. Without a rerun,
    /// such values are NULL and counted.
    public boolean widenColumns() {
        if (widenings == MAX_WIDENINGS || tables.values().stream().noneMatch(LogTable::isOutdated)) return false;
        widenings++;
        tables.values().forEach(LogTable::restart);
        return true;
    }

    /// Call this when DuckDB does not know a column or a field of a struct. It searches the open topics for a field
    /// of this name that their samples missed. If it returns true, get the SQL texts again, and run the query
    /// again.
    public boolean findField(String name) {
        return find(table -> table.search(name));
    }

    /// Like [#findField], for when DuckDB rejects a VARCHAR: that is also the type of a field that was always null.
    public boolean findTypes() {
        return find(LogTable::searchTypes);
    }

    private boolean find(Predicate<LogTable> search) {
        boolean isFound = false;
        for (LogTable table : tables.values()) isFound |= search.test(table);
        if (isFound) tables.values().forEach(LogTable::restart);
        return isFound;
    }

    /// Why a scan failed. If there is one, report it instead of DuckDB's error.
    public Optional<Failure> failure() {
        return reads.failure();
    }

    public SqlStats stats(long elapsedMs) {
        long planned = sum(counters -> counters.offsetsPlanned);
        long copied = sum(counters -> counters.copiedRecords);
        return new SqlStats(
                elapsedMs,
                planned,
                Math.min(planned, sum(counters -> counters.offsetsDone)),
                sum(counters -> counters.logRecords) + copied,
                reads.bytes(),
                copied,
                tables.values().stream()
                        .flatMap(table -> table.stats().stream())
                        .toList());
    }

    /// Makes running and later reads fail at once.
    public void cancel() {
        reads.cancel();
    }

    private long sum(Function<ScanCounters, AtomicLong> counter) {
        return tables.values().stream()
                .mapToLong(table -> counter.apply(table.counters()).get())
                .sum();
    }
}
