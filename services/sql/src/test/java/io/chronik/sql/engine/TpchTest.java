package io.chronik.sql.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.chronik.admin.scan.MemoryTopics;
import io.chronik.server.TestCluster;
import io.chronik.sql.message.SqlClient;
import io.chronik.sql.message.SqlColumn;
import io.chronik.sql.message.SqlPage;
import io.chronik.sql.message.SqlQuery;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// TPC-H's 22 queries over topics, against DuckDB over the same records in JSON files.
@Tag("slow")
class TpchTest {
    private static final int PARTITIONS = 3;

    @TempDir
    Path directory;

    @Test
    void resultsOverTopicsEqualThoseOverFiles() throws Exception {
        MemoryTopics topics = new MemoryTopics();
        Map<String, Path> files = write(0.002);
        for (var file : files.entrySet()) {
            topics.create(file.getKey(), PARTITIONS);
            List<String> lines = Files.readAllLines(file.getValue());
            for (int i = 0; i < lines.size(); i++) topics.append(file.getKey(), i % PARTITIONS, i, null, lines.get(i));
        }
        TestEngine engine = new TestEngine(topics, directory);

        // At this scale, there are fewer suppliers than nations.
        assertThat(compare(files, engine::run)).as("queries with rows").isGreaterThanOrEqualTo(18);
    }

    /// Each partition has one replica, so three nodes must read from each other.
    @Test
    @Tag("nightly")
    void resultsOfRealNodesEqualThoseOverFiles() throws Exception {
        Map<String, Path> files = write(0.1);
        try (var cluster = new TestCluster(
                        Files.createDirectory(directory.resolve("nodes")), Integer.getInteger("test.nodes", 3));
                var producer = cluster.producer(Map.of("batch.size", 256 << 10, "linger.ms", 20));
                var client = new SqlClient(cluster.properties())) {
            for (var file : files.entrySet()) {
                cluster.createTopic(new NewTopic(file.getKey(), PARTITIONS, (short) 1));
                try (Stream<String> lines = Files.lines(file.getValue())) {
                    lines.forEach(line -> {
                        var _ = producer.send(new ProducerRecord<>(file.getKey(), line));
                    });
                }
            }
            producer.flush();

            assertThat(compare(files, query -> run(client, query)))
                    .as("queries with rows")
                    .isEqualTo(22);
        }
    }

    private static TestEngine.Result run(SqlClient client, String query) {
        try (SqlClient.Result result = client.query(SqlQuery.of(query))) {
            List<SqlPage> pages = new ArrayList<>();
            do pages.add(result.next());
            while (!pages.getLast().isLast());
            return new TestEngine.Result(pages);
        }
    }

    private Map<String, Path> write(double scale) throws IOException {
        Map<String, Path> files = new HashMap<>();
        for (var table : new TpchData(scale).tables().entrySet()) {
            Path file = directory.resolve(table.getKey() + ".json");
            try (var out = Files.newBufferedWriter(file)) {
                for (var lines = table.getValue().iterator(); lines.hasNext(); ) out.write(lines.next() + "\n");
            }
            files.put(table.getKey(), file);
        }
        return files;
    }

    /// Returns how many queries have rows.
    private static int compare(Map<String, Path> files, Function<String, TestEngine.Result> overTopics)
            throws SQLException, IOException {
        int withRows = 0;
        try (var plain = new QueryDatabase()) {
            for (var file : files.entrySet())
                plain.execute("CREATE TABLE " + file.getKey() + " AS FROM read_json('" + file.getValue() + "')");
            for (int number = 1; number <= 22; number++) {
                String query = TpchData.query(number);
                List<List<String>> expected = plain.rows(query, List.of());
                TestEngine.Result actual = overTopics.apply(query);
                assertEqual("query " + number, actual, expected);
                if (!expected.isEmpty()) withRows++;
            }
        }
        return withRows;
    }

    /// The last digits of a sum of doubles depend on the order of its terms.
    private static void assertEqual(String name, TestEngine.Result actual, List<List<String>> expected) {
        var rows = actual.rows();
        List<SqlColumn> columns = actual.last().columns();
        assertThat(rows).as(name).hasSameSizeAs(expected);
        for (int row = 0; row < rows.size(); row++) {
            assertThat(rows.get(row)).as(name).hasSameSizeAs(expected.get(row));
            for (int column = 0; column < columns.size(); column++) {
                String cell = Objects.requireNonNullElse(rows.get(row).get(column), "");
                String wanted = expected.get(row).get(column);
                if (columns.get(column).type().equals("DOUBLE") && !cell.isEmpty())
                    assertThat(Double.parseDouble(cell))
                            .as("%s, row %d", name, row)
                            .isCloseTo(Double.parseDouble(wanted), withinPercentage(1e-9));
                else assertThat(cell).as("%s, row %d", name, row).isEqualTo(wanted);
            }
        }
    }
}
