package io.chronik.it.iceberg;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Prerequisites;
import io.chronik.it.node.TempDirs;
import io.chronik.objectstore.s3.SeaweedFs;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// An engine gets from the tables what Chronik's SQL gets from the topics. `iceberg_comparison.py` has the steps.
abstract class ReaderTestBase {
    private final Path directory = TempDirs.create("chronik-it-iceberg");
    private final NodeProcess node =
            Nodes.quick(NodeProcess.in(directory.resolve("node"))).environment("AWS_EC2_METADATA_DISABLED", "true");

    abstract String engine();

    abstract Map<String, String> environment();

    /// Returns the output of the manual's query for this engine.
    abstract String queryAsShown(ManualPage page, String httpAddress) throws IOException;

    @Test
    void theTablesInADirectoryEqualTheTopics() throws IOException {
        TableReader reader = new TableReader(startWithDirectory());
        try (ManualPage page = ManualPage.of("iceberg.md", directory)) {
            // The node is running already, on free ports.
            page.environment("CHRONIK_BOOTSTRAP", node.bootstrap())
                    .replace("chronik start", "true")
                    .replace("enable=true", "enable=true --config chronik.iceberg.commit.interval.ms=1000")
                    .run("topic create");
            ClusterProcess.await("the manual's row")
                    .untilAsserted(
                            () -> assertThat(reader.status("orders").toString()).contains("\"rows\":1,"));
            assertThat(queryAsShown(page, node.httpAddress())).contains("NO", "12.5");
        }
        reader.compareWithSql(engine(), environment());
    }

    @Test
    void theTablesInABucketEqualTheTopics() {
        Prerequisites.seaweedFs();
        try (SeaweedFs bucket = SeaweedFs.start(directory.resolve("store"), Ports.free(SeaweedFs.PORTS))) {
            for (String setting : SeaweedFs.settings(bucket.endpoint(), "lake"))
                node.set(setting.split("=", 2)[0], setting.split("=", 2)[1]);
            new TableReader(node.start(), bucket).compareWithSql(engine(), environment());
        }
    }

    NodeProcess startWithDirectory() {
        return node.set("chronik.storage.url", "file://" + directory.resolve("store"))
                .start();
    }

    @AfterEach
    void stop() {
        node.close();
        TempDirs.delete(directory);
    }
}
