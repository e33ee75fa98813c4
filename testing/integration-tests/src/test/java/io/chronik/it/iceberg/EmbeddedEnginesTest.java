package io.chronik.it.iceberg;

import io.chronik.it.files.OtherClients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("ecosystem")
class EmbeddedEnginesTest {
    @Test
    void polarsClickHouseAndDaftGetTheRowsOfSql() {
        OtherClients.install("engines");
        String packages = OtherClients.CACHE.resolve("engines/python").toString();
        Path directory = TempDirs.create("chronik-it-iceberg");
        try (NodeProcess node = Nodes.quick(NodeProcess.in(directory.resolve("node")))) {
            node.set("chronik.storage.url", "file://" + directory.resolve("store"));
            new TableReader(node.start()).compareWithSql("polars,chdb,daft", Map.of("PYTHONPATH", packages));
        } finally {
            TempDirs.delete(directory);
        }
    }
}
