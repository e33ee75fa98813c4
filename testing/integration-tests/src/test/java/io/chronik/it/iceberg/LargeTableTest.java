package io.chronik.it.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Soak;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// A table takes a rename, new fields and a wider type under load, and then a restore. It has 5 GB in a nightly run.
@Tag("cluster")
class LargeTableTest {
    private static final String TOPIC = "large";
    private static final int ROWS = Soak.length(3_000, 1_660_000);
    private static final int FEW_ROWS = 300;

    private final Path directory = TempDirs.create("chronik-it-large-table");
    private final String url = "file://" + directory.resolve("store");
    private final long startMs = System.currentTimeMillis();

    @AfterEach
    void delete() {
        TempDirs.delete(directory);
    }

    @Test
    @Timeout(value = 3, unit = TimeUnit.HOURS)
    void everyRowIsRight() throws Exception {
        int renamedEnd;
        int end;
        try (ClusterProcess source = cluster("source", Map.of())) {
            source.start().awaitHealthy(3);
            Map<String, String> configs = Map.of(
                    "chronik.iceberg.enable",
                    "true",
                    "chronik.iceberg.commit.interval.ms",
                    Soak.NIGHTLY ? "30000" : "500");
            source.admin()
                    .createTopics(List.of(new NewTopic(TOPIC, 3, (short) 1).configs(configs)))
                    .all()
                    .get();
            write(source, 0, 0, ROWS);
            renamedEnd = write(source, 1, ROWS, FEW_ROWS);
            end = write(source, 2, renamedEnd, FEW_ROWS);
            List<String> backup = new ArrayList<>(NodeProcess.chronik());
            backup.addAll(List.of("backup", "now", "-b", source.bootstrap()));
            Command.run(Duration.ofMinutes(15), backup).expectSuccess();
            end = write(source, 2, end, FEW_ROWS);
            source.ids().forEach(id -> source.node(id).kill());
        }
        TempDirs.delete(directory.resolve("source"));

        try (ClusterProcess restored =
                cluster("restored", Map.of("chronik.restore.url", url, "chronik.restore.allow.takeover", "true"))) {
            restored.start().awaitHealthy(3);
            end = write(restored, 2, end, 2 * FEW_ROWS);

            assertThat(run(restored, "check", ROWS, renamedEnd, end))
                    .as("rows that only the table has")
                    .isEqualTo(FEW_ROWS);
        }
    }

    private ClusterProcess cluster(String name, Map<String, String> more) {
        return ClusterProcess.of(3, directory.resolve(name), new LoopbackNetwork(), node -> {
            node.set("chronik.storage.url", url)
                    .set("chronik.backup.enable", "true")
                    .set("chronik.backup.interval.ms", "86400000");
            more.forEach(node::set);
        });
    }

    /// Returns the next id, when the table has the rows.
    private int write(ClusterProcess cluster, int version, int start, int count) {
        int end = run(cluster, "write", cluster.bootstrap(), version, start, count);
        System.out.printf(
                "large table: %d rows in %s bytes after %d s%n",
                end,
                new TableReader(cluster.node(1)).status(TOPIC).path("bytes"),
                (System.currentTimeMillis() - startMs) / 1_000);
        return end;
    }

    private static int run(ClusterProcess cluster, Object... arguments) {
        List<String> texts = Stream.of(arguments).map(String::valueOf).toList();
        return Integer.parseInt(new TableReader(cluster.node(1))
                .run("iceberg_large.py", Map.of(), texts)
                .strip());
    }
}
