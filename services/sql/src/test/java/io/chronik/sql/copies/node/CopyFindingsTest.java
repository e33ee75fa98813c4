package io.chronik.sql.copies.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.server.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class CopyFindingsTest {
    @Test
    void aLastingFailureIsReportedAlthoughTopicsAreCreated(@TempDir Path directory) throws Exception {
        try (var cluster = new TestCluster(directory, 1, "chronik.sql.parquet.settle.ms=100")) {
            Files.createFile(
                    Files.createDirectories(directory.resolve("node-1/sql")).resolve("copies"));
            AtomicLong topics = new AtomicLong();

            await().untilAsserted(() -> {
                cluster.createTopic("t" + topics.incrementAndGet(), 1, Map.of(ParquetCopies.ENABLE, "true"));
                assertThat(cluster.context(1).node().health().findings())
                        .anyMatch(finding -> finding.contains("Parquet copies of t1:"));
            });
        }
    }
}
