package io.chronik.it.recovery;

import static io.chronik.it.cluster.ClusterProcess.await;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Produced;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Backs up a cluster and restores it at other addresses, as docs/operations/backup.md says.
@Tag("cluster")
class ColdBackupTest {
    private final Path directory = TempDirs.create("chronik-it-backup");
    private final ClusterProcess original = ClusterProcess.of(3, directory.resolve("original"));
    private final ClusterProcess restored = ClusterProcess.of(3, directory.resolve("restored"));
    private final ManualPage page = ManualPage.of("operations/backup.md", directory);

    @AfterEach
    void stop() {
        page.close();
        original.close();
        restored.close();
        TempDirs.delete(directory);
    }

    @Test
    void aRestoredClusterHasAllRecords() {
        // Given
        original.start();
        Produced produced = new Produced(original.createTopic("orders", 3, 3), 3).add(original, 300);
        original.ids().forEach(id -> original.node(id).terminate());

        // When
        for (int id : original.ids()) {
            page.replace("node-1.tar.gz", "node-" + id + ".tar.gz")
                    .replace("/var/lib/chronik", original.node(id).dataDir().toString())
                    .replace("/srv/chronik", restored.node(id).dataDir().toString());
            page.run("tar -czf");
            page.run("sha256sum --check");
        }
        NodeProcess first = restored.node(1);
        restored.ids()
                .forEach(id ->
                        page.replace("10.1.0." + id + ":9093", restored.node(id).internalAddress()));
        page.replace("/srv/chronik", first.dataDir().toString())
                .replace("10.1.0.1:9092", first.bootstrap())
                .replace("10.1.0.1:8080", first.httpAddress())
                .environment("CHRONIK_BOOTSTRAP", restored.bootstrap());
        page.runAsShown("chronik cluster recover");
        page.start("chronik start");
        restored.start(List.of(2, 3));

        // Then
        await("all nodes").until(() -> restored.active().size() == 3);
        page.run("--strict");
        produced.assertAllThere(restored);
        page.exempt("chronik backup", "ContinuousBackupTest runs it").exempt("openssl", "ContinuousBackupTest runs it");
        page.assertEveryCommandCovered();
    }
}
