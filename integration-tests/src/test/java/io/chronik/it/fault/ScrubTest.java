package io.chronik.it.fault;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.cluster.load.Produced;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Command;
import io.chronik.it.node.Program;
import io.chronik.it.node.TempDirs;
import io.chronik.log.batch.BatchHeader;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Each topic has three batches of one record, and the second is harmed while the nodes run.
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ScrubTest {
    private final ClusterProcess cluster = ClusterProcess.of(3, TempDirs.create("chronik-it-scrub"));

    @BeforeAll
    void start() {
        cluster.start().awaitHealthy(3);
    }

    @AfterAll
    void stop() {
        cluster.close();
        cluster.delete();
    }

    @Test
    void damageThatNobodyReadsIsFoundAndRepairedEvenIfItsChecksumIsValid() throws IOException {
        // Given
        List<Path> harmed = new ArrayList<>();
        for (boolean onLeader : List.of(true, false)) {
            for (boolean validCrc : List.of(true, false)) {
                String topic = topic();
                int leader = cluster.leaderOf(topic, 0);
                harmed.add(harm(onLeader ? leader : cluster.others(leader).getFirst(), topic, validCrc));
            }
        }

        // When
        Command.Result scrub = chronik("scrub start --wait").expectSuccess();

        // Then
        assertThat(scrub.out()).doesNotContain("never");
        for (Path segment : harmed)
            assertThat(segment).content(ISO_8859_1).contains("record 1").doesNotContain("record 9");
    }

    @Test
    void recordsWithoutAnIntactCopyAreNamedAndSkippedByOneCommand() throws IOException {
        // Given
        String topic = topic();
        for (int node : cluster.ids()) harm(node, topic, false);
        Command.Result scrub = chronik("scrub start --wait");
        assertThat(scrub.exitCode()).isOne();
        assertThat(scrub.out()).contains("chronik scrub skip " + topic + " 0 1 1");
        assertThat(chronik("cluster health").out()).contains("offsets 1 to 1 of " + topic + "-0");

        // When the operator names more than is lost
        assertThat(chronik("scrub skip " + topic + " 0 0 2").expectSuccess().out())
                .startsWith("Skipped 1 of");

        // Then
        try (var consumer = Clients.consumer(cluster)) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(List.of());
            assertThat(Clients.poll(consumer, 2)).map(ConsumerRecord::offset).containsExactly(0L, 2L);
        }
        chronik("scrub status").expectSuccess();
    }

    private String topic() {
        String topic = cluster.createTopic("scrubbed", 1, 3);
        new Produced(topic, 1).add(cluster, 1).add(cluster, 1).add(cluster, 1);
        return topic;
    }

    private Path harm(int node, String topic, boolean validCrc) throws IOException {
        Path segment = cluster.partitionDirectory(node, topic, 0).resolve("00000000000000000000.log");
        String content = ClusterProcess.await("the records in their file")
                .until(() -> Files.readString(segment, ISO_8859_1), text -> text.contains("record 2"));
        ByteBuffer bytes = ISO_8859_1.encode(content.replace("record 1", "record 9"));
        int at = (int) BatchHeader.sizeBytes(bytes, 0);
        int end = at + (int) BatchHeader.sizeBytes(bytes, at);
        if (validCrc)
            bytes.putInt(at + BatchHeader.CRC_AT, BatchHeader.checksum(bytes, at + BatchHeader.ATTRIBUTES_AT, end));
        try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(bytes.slice(at, end - at), at);
        }
        return segment;
    }

    private Command.Result chronik(String words) {
        List<String> command = new ArrayList<>(List.of((words + " -b " + cluster.bootstrap()).split(" ", -1)));
        command.addFirst(Program.launcher().toString());
        return Command.run(Duration.ofMinutes(2), command);
    }
}
