package io.chronik.it.files;

import io.chronik.harness.Deadline;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// elasticsearch-py and opensearch-py, from their packages.
@Tag("files")
class SearchClientsTest {
    @Test
    void pythonClientsConnectSearchCountAndPage(@TempDir Path directory) {
        OtherClients.install("python");
        try (NodeProcess node = Nodes.quick(NodeProcess.in(directory))) {
            node.start();
            try (var admin = Clients.admin(node);
                    var producer = Clients.producer(node)) {
                var topic = new NewTopic("events", 3, (short) 1).configs(Map.of("chronik.search.enable", "true"));
                Clients.get(admin.createTopics(List.of(topic)).all());
                for (int n = 0; n < 2_500; n++) {
                    String value = "{\"n\":%d,\"parity\":\"%s\"}".formatted(n, n % 2 == 0 ? "even" : "odd");
                    var _ = producer.send(new ProducerRecord<>("events", n % 3, "k" + n, value));
                }
            }

            List<String> line = new ArrayList<>(OtherClients.python("search.py"));
            line.add("http://" + node.httpAddress());
            Command.run(Deadline.get(), line).expectSuccess();
        }
    }
}
