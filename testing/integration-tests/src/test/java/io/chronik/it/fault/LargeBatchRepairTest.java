package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.network.LoopbackNetwork;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Clients;
import io.chronik.it.node.TempDirs;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Map;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("cluster")
class LargeBatchRepairTest {
    private static final int VALUE_BYTES = 95 << 20;
    private static final String MAX_BYTES = Integer.toString(VALUE_BYTES + (1 << 20));

    private final ClusterProcess cluster = ClusterProcess.of(
            3, TempDirs.create("chronik-it-large-repair"), new LoopbackNetwork(), node -> node.jvm("-Xmx256m"));

    @AfterEach
    void stop() {
        cluster.close();
        cluster.delete();
    }

    @Test
    void aBatchOfAThirdOfTheHeapIsRepairedAndStopsNoNode() throws IOException {
        cluster.start().awaitHealthy(3);
        String topic = cluster.createTopic("large", 1, 3, Map.of("max.message.bytes", MAX_BYTES));
        try (var producer = Clients.producer(cluster, "max.request.size", MAX_BYTES, "buffer.memory", MAX_BYTES)) {
            Clients.get(producer.send(new ProducerRecord<>(topic, "x".repeat(VALUE_BYTES))));
        }
        int leader = cluster.leaderOf(topic, 0);
        Path damaged = segment(cluster.others(leader).getFirst(), topic);
        try (FileChannel file = FileChannel.open(damaged, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.allocate(1), VALUE_BYTES / 2);
        }

        // It exits with 1 if it has found the damage already.
        var scrub =
                Cli.run(cluster, "scrub", "start", "--timeout=" + Deadline.get().toSeconds());

        ClusterProcess.await("the repair after " + scrub)
                .ignoreExceptions()
                .until(() -> Files.mismatch(damaged, segment(leader, topic)) < 0);
        cluster.awaitInSync(topic);
        for (int node : cluster.ids())
            assertThat(cluster.node(node).logLines()).noneMatch(line -> line.contains("OutOfMemoryError"));
    }

    private Path segment(int node, String topic) {
        return cluster.partitionDirectory(node, topic, 0).resolve("00000000000000000000.log");
    }
}
