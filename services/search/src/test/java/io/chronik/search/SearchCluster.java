package io.chronik.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.protocol.AdminResults;
import io.chronik.server.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/// Real nodes with real search processes.
final class SearchCluster implements AutoCloseable {
    static final Map<String, String> ENABLED = Map.of("chronik.search.enable", "true");

    final TestCluster nodes;
    private final Path directory;
    private final KafkaProducer<String, String> producer;

    SearchCluster(Path directory, int size, String... more) {
        this.directory = directory;
        nodes = new TestCluster(
                directory,
                size,
                Stream.concat(
                                Stream.of("chronik.http.listener=127.0.0.1:{port}", "chronik.search.nice=0"),
                                Stream.of(more))
                        .toArray(String[]::new));
        producer = nodes.producer(Map.of("linger.ms", 0));
    }

    SearchHttp http(int node) {
        return SearchHttp.of(nodes, node);
    }

    /// Single quotes stand for double ones. A record's key is its position in `values`.
    void produce(String topic, @Nullable String... values) {
        List<Future<RecordMetadata>> results = new ArrayList<>();
        int partitions = producer.partitionsFor(topic).size();
        for (int i = 0; i < values.length; i++) {
            String value = values[i];
            results.add(producer.send(new ProducerRecord<>(
                    topic, i % partitions, "k" + i, value == null ? null : value.replace('\'', '"'))));
        }
        assertThat(results).allSatisfy(Future::get);
    }

    void set(String topic, String name, String value) {
        set(new ConfigResource(ConfigResource.Type.TOPIC, topic), name, value);
    }

    void set(ConfigResource resource, String name, String value) {
        var change = new AlterConfigOp(new ConfigEntry(name, value), AlterConfigOp.OpType.SET);
        AdminResults.await(nodes.admin()
                .incrementalAlterConfigs(Map.of(resource, List.of(change)))
                .all());
    }

    Path searchDirectory(int node) {
        return directory.resolve("node-" + node).resolve("search");
    }

    Path indexDirectory(int node, String topic) {
        return searchDirectory(node)
                .resolve("indexes")
                .resolve(nodes.context(node)
                        .image()
                        .topic(topic)
                        .orElseThrow()
                        .id()
                        .toString());
    }

    /// Found by its working directory, because Java truncates long command lines.
    Optional<ProcessHandle> child(int node) {
        return ProcessHandle.current()
                .children()
                .filter(child -> {
                    try {
                        return Files.readSymbolicLink(Path.of("/proc/" + child.pid() + "/cwd"))
                                .startsWith(searchDirectory(node));
                    } catch (IOException _) {
                        return false;
                    }
                })
                .findFirst();
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
        nodes.close();
    }
}
