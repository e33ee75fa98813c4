package io.chronik.cli.aot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArraySerializer;

/// Produces a data directory that looks as if its node was killed under load, so that a [NodeRehearsal] loads the
/// classes of crash recovery.
final class TrainingCrash {
    private static final String TOPIC = "busy";
    private static final int PARTITIONS = 2;

    /// Enough small appends for the node to create a commit journal.
    private static final int SMALL_ROUNDS = 300;

    /// Enough large appends for the logs to switch to direct I/O.
    private static final int LARGE_ROUNDS = 8;

    private static final int LARGE_BYTES = 400_000;

    private TrainingCrash() {}

    static void produce(String bootstrap) {
        TrainingCommands.command("topic", "create", TOPIC, "-p", Integer.toString(PARTITIONS), "-b", bootstrap);
        Map<String, Object> settings = Map.of(ProducerConfig.BOOTSTRAP_SERVERS_CONFIG, bootstrap);
        try (var producer = new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            for (int round = 0; round < SMALL_ROUNDS + LARGE_ROUNDS; round++) {
                byte[] value = new byte[round < SMALL_ROUNDS ? 1 : LARGE_BYTES];
                for (int partition = 0; partition < PARTITIONS; partition++) {
                    var _ = producer.send(new ProducerRecord<>(TOPIC, partition, null, value));
                }
                producer.flush();
            }
        }
    }

    /// Copies the data directory of a node that is still running.
    static void copy(Path from, Path to) throws IOException {
        try {
            Files.copy(from, to);
            if (!Files.isDirectory(to)) return;
            for (Path each : list(from)) copy(each, to.resolve(each.getFileName()));
        } catch (NoSuchFileException renamedMeanwhile) {
            // A real crash can leave files missing too.
        }
    }

    private static List<Path> list(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.toList();
        }
    }
}
