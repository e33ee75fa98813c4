package io.chronik.bench.report;

import static io.chronik.bench.report.Goal.atLeast;
import static io.chronik.bench.report.Goal.atMost;

import io.chronik.bench.cases.Queries;
import io.chronik.bench.load.Metric;
import io.chronik.bench.query.Figures;
import java.util.List;

/// The targets for SQL and search.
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
