package io.chronik.bench.report;

import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import io.chronik.bench.cases.Queries;
import io.chronik.bench.load.Metric;
import io.chronik.bench.query.Figures;
import java.util.List;

/// The targets for SQL, search and Iceberg tables.
final class QueryTargets {
    private static final Goal TOLD = new Goal.Told();
    private static final Goal FULL_SIZE = atLeast(Queries.FULL_RECORDS / 1e6);

    private QueryTargets() {}

    static void addTo(List<TargetRow> rows) {
        Group sql = new Group(rows, "SQL: ", Queries.SQL);
        sql.add("million records", Figures.MILLIONS, FULL_SIZE);
        sql.add("GROUP BY over the log, seconds", Figures.LOG_SECONDS, TOLD);
        sql.add("its time against DuckDB on a JSON file", Figures.LOG_RATIO, atMost(1.5));
        sql.add("its time in a new child, against a warm one", Figures.NEW_CHILD_RATIO, atMost(1.5));
        sql.add("the same from Parquet copies", Figures.COPIES_RATIO, atMost(0.2));
        sql.add("% of the bytes read for 1 % of the time range", Figures.BYTES_PERCENT, atMost(2));
        sql.add("peak memory, against a tenth of the records", Figures.MEMORY_RATIO, atMost(1.2));
        sql.add("seconds to the first answer of a new child", Figures.FIRST_SECONDS, TOLD);
        sql.add("the same against the start of a node", Figures.FIRST_RATIO, atMost(2));
        sql.addProducers();
        Group text = new Group(rows, "full-text search: ", Queries.TEXT);
        text.add("million records", Figures.MILLIONS, FULL_SIZE);
        text.add("records indexed per second", Metric.RECORDS_PER_SECOND, TOLD);
        text.add("indexing rate against plain Lucene", Figures.INDEXING_RATIO, atLeast(0.7));
        text.add("size of the index, against the data", Figures.SIZE_RATIO, atMost(0.4));
        text.add("p95 of a search with ten hits, ms", Figures.SEARCH_P95_MS, atMost(50));
        text.add("p99 from acknowledgement until found, ms", Figures.FOUND_P99_MS, atMost(1_000));
        text.addProducers();
        Group vectors = new Group(rows, "vector search: ", Queries.VECTORS);
        vectors.add("recall@10 against exact search", Figures.RECALL, atLeast(0.95));
        vectors.add("p95 of a search, ms", Figures.SEARCH_P95_MS, TOLD);
        addIcebergTo(rows);
    }

    private static void addIcebergTo(List<TargetRow> rows) {
        String prefix = "Iceberg: ";
        Group write = new Group(rows, prefix, Queries.ICEBERG_WRITE);
        write.add("million records", Figures.MILLIONS, FULL_SIZE);
        write.add("records written per second", Metric.RECORDS_PER_SECOND, TOLD);
        write.add("that rate against DuckDB converting a JSON file", Figures.WRITE_RATIO, atLeast(0.6));
        write.add("size against DuckDB's Parquet file", Figures.TABLE_SIZE_RATIO, atMost(1.5));
        Group memory = new Group(rows, prefix, Queries.ICEBERG_MEMORY);
        memory.add("peak memory of the node and its child, MB", Metric.RESIDENT_MB, TOLD);
        memory.add("that memory against a tenth of the records", Figures.MEMORY_RATIO, atMost(1.2));
        memory.add("the same for the child alone", Figures.CHILD_MEMORY_RATIO, TOLD);
        Group delay = new Group(rows, prefix, Queries.ICEBERG_DELAY);
        delay.add("seconds until a record is readable, interval 1 s", Figures.SHORT_DELAY_SECONDS, atMost(11));
        delay.add("the same with the default of 60 s", Figures.DEFAULT_DELAY_SECONDS, atMost(70));
        Group producers = new Group(rows, prefix, Queries.ICEBERG_PRODUCERS);
        producers.add("a producer's p99 with a table, against none", Figures.PRODUCER_P99, atMost(2));
        producers.add("the same while another table catches up", Figures.BACKLOG_P99, atMost(2));
        Group commits = new Group(rows, prefix, Queries.ICEBERG_COMMITS);
        commits.add("data files of a snapshot after 1,000 commits", Figures.DATA_FILES, atMost(50));
        commits.add("objects in the store", Figures.OBJECTS, TOLD);
        commits.add("those objects against 500 commits", Figures.OBJECTS_RATIO, atMost(1.2));
        commits.add("metadata in the store, MB", Figures.METADATA_MB, TOLD);
        commits.add("that metadata against 500 commits", Figures.METADATA_RATIO, atMost(1.2));
    }

    private record Group(List<TargetRow> rows, String prefix, String caseName) {
        void add(String title, String figure, Goal goal) {
            rows.add(TargetRow.alone(prefix + title, caseName, figure, goal));
        }

        void addProducers() {
            add("throughput of a producer beside it, against none", Figures.PRODUCER_RATE, atLeast(0.9));
            add("that producer's p99", Figures.PRODUCER_P99, atMost(2));
        }
    }
}
