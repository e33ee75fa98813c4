package io.chronik.it.absence;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Clients;
import io.chronik.it.node.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;

/// Runs `clients/streams/Totals.java`, sends it work, and compares each total that it commits with a model.
final class TotalsApplication implements AutoCloseable {
    static final int PARTITIONS = 2;

    private final ClusterProcess cluster;
    private final String source;
    private final String target;
    private final Service process;
    private final KafkaProducer<String, String> producer;
    private final KafkaConsumer<String, String> consumer;
    private final Map<String, Long> model = new TreeMap<>();

    TotalsApplication(ClusterProcess cluster) {
        this.cluster = cluster;
        source = cluster.createTopic("changes", PARTITIONS, 3);
        target = cluster.createTopic("sums", 1, 3);
        process = Service.java(
                        cluster.directory().resolve("streams.log"),
                        OtherClients.classPath("streams"),
                        OtherClients.SCRIPTS.resolve("streams/Totals.java").toString(),
                        cluster.bootstrap(),
                        source,
                        target,
                        cluster.directory().toString())
                .start();
        producer = Clients.producer(cluster);
        consumer = Clients.consumer(cluster, "isolation.level", "read_committed");
        consumer.assign(List.of(new TopicPartition(target, 0)));
    }

    /// A key for each partition.
    static List<String> keys(String name) {
        return IntStream.range(0, PARTITIONS)
                .mapToObj(index -> name + "-" + index)
                .toList();
    }

    static int partitionOf(String key) {
        return Integer.parseInt(key.substring(key.lastIndexOf('-') + 1));
    }

    String source() {
        return source;
    }

    String group() {
        return target;
    }

    String changelog() {
        return target + "-totals-changelog";
    }

    void add(List<String> keys) {
        keys.forEach(key -> model.merge(key, 1L, Long::sum));
        apply("add", keys);
    }

    void delete(List<String> keys) {
        keys.forEach(key -> model.put(key, 0L));
        apply("delete", keys);
    }

    /// Shows the stored total of each key that has ever been used, by adding to it.
    void checkAllTotals() {
        add(List.copyOf(model.keySet()));
    }

    private void apply(String change, List<String> keys) {
        List<String> expected = new ArrayList<>();
        for (String key : keys) {
            send(key, change);
            expected.add(key + "=" + model.get(key));
        }
        try {
            assertThat(Clients.poll(consumer, keys.size()))
                    .map(record -> record.key() + "=" + record.value())
                    .containsExactlyInAnyOrderElementsOf(expected);
        } catch (AssertionError failure) {
            throw new AssertionError("the application's log ends with:\n" + process.tail(), failure);
        }
    }

    private void send(String key, String change) {
        Clients.get(producer.send(new ProducerRecord<>(source, partitionOf(key), key, change)));
    }

    /// Returns when `node` has a wrong total of `key` in the changelog, in a transaction that is open.
    void beginCrash(String key, int node) throws IOException {
        Files.createFile(crashFile());
        model.putIfAbsent(key, 0L);
        send(key, "crash");
        TopicPartition partition = new TopicPartition(changelog(), partitionOf(key));
        ClusterProcess.await("the wrong total")
                .until(() ->
                        !Replica.read(cluster, node, partition).withKey(key).isEmpty());
    }

    /// The application aborts that transaction, and rebuilds its state from the changelog in an empty directory.
    void endCrash() throws IOException {
        Files.delete(crashFile());
    }

    private Path crashFile() {
        return cluster.directory().resolve("crash");
    }

    @Override
    public void close() {
        process.stop();
        producer.close();
        consumer.close();
    }
}
