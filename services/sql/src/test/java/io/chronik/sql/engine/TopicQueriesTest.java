package io.chronik.sql.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.sql.message.SqlStats;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The check and the rewrite of table names must leave ordinary SQL working.
class TopicQueriesTest {
    private final MemoryTopics topics = new MemoryTopics();
    private TestEngine engine;

    @BeforeEach
    void createTopics(@TempDir Path temporary) {
        for (String topic : List.of("orders", "my-topic", "a.b", "Twin", "twin")) {
            topics.create(topic, 2);
            for (int id = 0; id < 4; id++)
                topics.append(
                        topic,
                        id % 2,
                        id * 1000L,
                        "k" + id % 3,
                        "{\"id\":%d,\"name\":\"%s\",\"tags\":[1,2]}".formatted(id, topic));
        }
        engine = new TestEngine(topics, temporary);
    }

    @ParameterizedTest
    @CsvSource(delimiterString = "=>", quoteCharacter = '`', textBlock = """
            WITH RECURSIVE r(n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM r WHERE n < 3) SELECT count(*) FROM r JOIN orders ON id < n => 6
            WITH orders AS (SELECT id + 1 AS id FROM orders) SELECT sum(id) OVER (ORDER BY id) FROM orders ORDER BY id => 1 3 6 10
            PIVOT (SELECT _partition, id FROM orders) ON _partition IN (0, 1) USING sum(id) => 2|4
            SELECT sum(tag * n) FROM o: orders, unnest(o.tags) u(tag), (VALUES (1), (2)) v(n), generate_series(1, 2) => 72
            SELECT DISTINCT x.name, b.name, latest."my-topic".name FROM "a.b" x, a.b, latest."my-topic" => a.b|a.b|my-topic
            SELECT DISTINCT a.name, b.name, c.name FROM "Twin" a, twin b, PUBLIC.ORDERS c => Twin|twin|orders
            SELECT DISTINCT a.b.name, memory.main.orders.name FROM a.b, memory.main.orders => a.b|orders
            /* é; */ SELECT DISTINCT $$;$$, name.upper() FROM orders; -- ; => ;|ORDERS
            SELECT max FROM (SUMMARIZE orders) WHERE column_name = 'id' => 3
            SELECT DISTINCT data_type FROM information_schema.columns WHERE table_name = 'a.b' AND column_name = 'tags' => BIGINT[]
            SELECT -id FROM orders ORDER BY ALL => -3 -2 -1 0
            SELECT -id FROM orders ORDER BY COLUMNS(*) => -3 -2 -1 0
            SELECT _key FROM orders ORDER BY COLUMNS('^id') DESC => k0 k2 k1 k0
            SHOW TABLES => Twin a.b my-topic orders twin
            """)
    void queryHasItsUsualResult(String query, String rows) {
        assertThat(String.join(" ", engine.lines(query))).isEqualTo(rows);
    }

    @Test
    void describeAndExplainTellAboutTheTopic() {
        assertThat(engine.lines("DESCRIBE \"my-topic\"")).anyMatch(line -> line.startsWith("id|BIGINT|"));
        assertThat(engine.lines("EXPLAIN FROM orders WHERE _partition = 1 AND _offset < 5")
                        .getLast())
                .isEqualTo("topic_scan|orders: partitions [1], offsets through 4, all timestamps");
    }

    @Test
    void nameThatMatchesSeveralTopicsIsAnError() {
        assertThat(engine.run("FROM TWIN").error().message())
                .isEqualTo("the name TWIN is ambiguous; write one of Twin, twin");
    }

    @Test
    void progressEndsWithAllPlannedOffsetsDone() {
        SqlStats stats = engine.run("SELECT sum(id) FROM orders WHERE _partition = 0")
                .last()
                .stats();

        assertThat(stats.offsetsDone()).isEqualTo(stats.offsetsPlanned()).isEqualTo(2);
    }
}
