package io.chronik.it.requests;

import io.chronik.it.input.HealthyNeighbour;
import io.chronik.it.node.Clients;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import io.chronik.it.wire.RawKafka;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.admin.Admin;
import org.jspecify.annotations.Nullable;

/// A dedicated node that receives generated requests, while a well-behaved client runs beside them.
final class FuzzedNode implements AutoCloseable {
    private final Path directory = TempDirs.create("chronik-requests");

    /// Members that say nothing are gone soon: others wait for them.
    private final NodeProcess node = Nodes.quick(NodeProcess.in(directory))
            .set("group.min.session.timeout.ms", "50")
            .start();

    private @Nullable HealthyNeighbour neighbour;

    NodeProcess node() {
        return node;
    }

    static ApiMix advertised(int port) {
        try (RawKafka kafka = new RawKafka(port)) {
            return new ApiMix(kafka.apiVersions().apiKeys());
        }
    }

    /// Sends `count` requests and returns what went wrong.
    List<String> send(long seed, long count, int connections) {
        HealthyNeighbour healthy = neighbour();
        Traffic traffic = new Traffic(node, advertised(node.port()), seed, connections);
        List<String> problems = new ArrayList<>(traffic.send(count));
        if (!node.isAlive()) {
            problems.add("the node ended:\n" + node.tail());
        } else {
            healthy.awaitProgress();
        }
        return problems;
    }

    private HealthyNeighbour neighbour() {
        HealthyNeighbour running = neighbour;
        if (running == null) {
            running = new HealthyNeighbour(node);
            neighbour = running;
        }
        return running;
    }

    /// What the node holds when the generator's topics are gone.
    ProcessUsage vitals() throws Exception {
        try (Admin admin = Clients.admin(node)) {
            List<String> topics = admin.listTopics().names().get().stream()
                    .filter(topic -> !topic.startsWith("neighbour"))
                    .toList();
            admin.deleteTopics(topics).all().get();
        }
        return ProcessUsage.of(node.pid());
    }

    /// Fails when the data directory does not open again.
    void restart() {
        if (neighbour != null) {
            neighbour.close();
            neighbour = null;
        }
        node.terminate();
        node.start();
        new HealthyNeighbour(node).close();
    }

    @Override
    public void close() {
        node.close();
        TempDirs.delete(directory);
    }
}
