package io.chronik.it.files;

import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Clients of other languages consume, transform and produce in transactions.
@Tag("files")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ClientTransactionsTest {
    private final Path directory = TempDirs.create("chronik-it-client-transactions");
    private final NodeProcess node =
            Nodes.quick(NodeProcess.in(directory.resolve("node"))).start();

    @AfterAll
    void stop() {
        node.close();
        TempDirs.delete(directory);
    }

    @Test
    void librdkafkaTransformsOnce() {
        OtherClients.install("python");
        new CapitalsTask(node, "librdkafka").isDoneBy(OtherClients.python("copier.py"));
    }

    @Test
    void kafkajsTransformsOnce() {
        OtherClients.install("js");
        new CapitalsTask(node, "kafkajs")
                .isDoneBy(List.of(
                        "node", OtherClients.SCRIPTS.resolve("js/copier.js").toString()));
    }

    @Test
    void franzGoTransformsOnce() {
        OtherClients.install("go");
        new CapitalsTask(node, "franz-go")
                .isDoneBy(List.of(OtherClients.CACHE.resolve("go/franz").toString(), "copy"));
    }
}
