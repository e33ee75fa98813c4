package io.chronik.it.junit;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import io.chronik.junit.ChronikExtension;
import java.net.URI;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.ProducerRecord;

/// The node of an extension, for [Clients].
record ExtensionNode(ChronikExtension extension) implements Node {
    @Override
    public int port() {
        return URI.create("//" + extension.bootstrapServers().split(",", 2)[0]).getPort();
    }

    @Override
    public boolean isChronik() {
        return true;
    }

    void create(String topic, int partitions, Map<String, String> configs) {
        try (var admin = Clients.admin(this)) {
            Clients.get(admin.createTopics(List.of(new NewTopic(topic, partitions, (short) 1).configs(configs)))
                    .all());
        }
    }

    int partitions(String topic) {
        try (var admin = Clients.admin(this)) {
            return Clients.get(admin.describeTopics(List.of(topic)).allTopicNames())
                    .values()
                    .iterator()
                    .next()
                    .partitions()
                    .size();
        }
    }

    /// Returns the record's offset in partition 0.
    long send(String topic) {
        try (var producer = Clients.producer(this, "compression.type", "zstd")) {
            return Clients.get(producer.send(new ProducerRecord<>(topic, 0, "key", "value")))
                    .offset();
        }
    }
}
