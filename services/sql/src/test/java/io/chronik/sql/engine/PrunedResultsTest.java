package io.chronik.sql.engine;

import static io.chronik.sql.engine.RandomQueries.HOURS;
import static io.chronik.sql.engine.RandomQueries.HOUR_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.sql.message.SqlQuery;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The unpruned results come from plain DuckDB tables with the same records.
class PrunedResultsTest {
    private static final int SEEDS = 6 * Integer.getInteger("test.scale", 1);
    private static final int QUERIES_PER_SEED = 12;
    private static final int RECORDS = 60;

    @TempDir
    Path temporary;

    /// Records are half an hour away from each `now() - INTERVAL n HOUR`, so both databases agree on them.
    private final long startMs = System.currentTimeMillis() - HOURS * HOUR_MS - HOUR_MS / 2;

    @Test
    void prunedAndUnprunedResultsAreEqual() throws SQLException {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed * 7919L);
            MemoryTopics topics = new MemoryTopics();
            String zone =
                    List.of("UTC", "Pacific/Kiritimati", "America/Los_Angeles").get(seed % 3);
            try (var plain = new QueryDatabase()) {
                plain.execute("SET TimeZone = '" + zone + "'");
                for (String topic : List.of("t", "u")) fill(topic, random, topics, plain);
                plain.execute("""
                        CREATE SCHEMA latest; CREATE TABLE latest.t AS FROM main.t a
                        WHERE id = (SELECT arg_max(id, (_timestamp, _partition)) FROM main.t b WHERE b._key = a._key AND _offset =
                          (SELECT max(_offset) FROM main.t c WHERE c._key = b._key AND c._partition = b._partition))""");
                List<String> queries = Stream.generate(new RandomQueries(random, startMs)::query)
                        .limit(QUERIES_PER_SEED)
                        .toList();
                // One statement for all, because each statement costs a new database.
                String all = queries.stream()
                        .map(query -> "(SELECT (count(*), sum(hash(x::INT, y::INT)))::VARCHAR FROM (" + query + "))")
                        .collect(Collectors.joining(", ", "SELECT ", ""));

                var pruned = new TestEngine(topics, temporary)
                        .run(new SqlQuery(
                                all,
                                List.of(),
                                SqlQuery.Output.ROWS,
                                Optional.empty(),
                                Optional.empty(),
                                Optional.of(zone)))
                        .rows()
                        .getFirst();

                List<String> unpruned = plain.rows(all, List.of()).getFirst();
                for (int i = 0; i < queries.size(); i++)
                    assertThat(pruned.get(i))
                            .as("seed %d: %s", seed, queries.get(i))
                            .isEqualTo(unpruned.get(i));
            }
        }
    }

    /// A quarter of the timestamps are out of order.
    private void fill(String topic, Random random, MemoryTopics topics, QueryDatabase plain) throws SQLException {
        topics.create(topic, 3);
        int[] ends = new int[3];
        StringJoiner rows = new StringJoiner(", ");
        for (int id = 0; id < RECORDS; id++) {
            int partition = random.nextInt(3);
            long timeMs = startMs + (random.nextInt(4) == 0 ? random.nextInt(HOURS) : id * HOURS / RECORDS) * HOUR_MS;
            String key = "k" + random.nextInt(15);
            topics.append(topic, partition, timeMs, key, "{\"id\":" + id + "}");
            rows.add("(%d, %d, '%s', '%s', %d)"
                    .formatted(partition, ends[partition]++, Instant.ofEpochMilli(timeMs), key, id));
        }
        plain.execute("CREATE TABLE " + topic
                + " (_partition INT, _offset BIGINT, _timestamp TIMESTAMPTZ, _key TEXT, id BIGINT);" + " INSERT INTO "
                + topic + " VALUES " + rows);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            100 | t WHERE _offset % 2 = 0
            100 | (FROM t ORDER BY id DESC LIMIT 5) WHERE _offset < 10
            6   | t WHERE _partition IN (1, 7) AND NOT (_offset < 10 OR _offset > 15)
            10  | (SELECT _timestamp AS ts FROM t) WHERE ts > now() - INTERVAL 11 HOUR
            10  | latest.t WHERE _timestamp > now() - INTERVAL 11 HOUR
            14  | t a LEFT JOIN t b ON a.id = b.id AND b._offset < 2 WHERE a._offset BETWEEN 1 AND 5
            8   | (WITH c AS (FROM t UNION ALL FROM t) FROM c WHERE _offset < 2)
            """)
    void conditionsLimitTheRecordsThatAreRead(long records, String from) {
        MemoryTopics topics = new MemoryTopics();
        topics.create("t", 2);
        for (int id = 0; id < HOURS; id++)
            topics.append("t", id % 2, startMs + id * HOUR_MS, "k" + id, "{\"id\":" + id + "}");

        var result = new TestEngine(topics, temporary).run("SELECT count(*) FROM " + from);

        assertThat(result.rows()).hasSize(1);
        assertThat(result.last().stats().recordsRead()).isEqualTo(records);
    }
}
