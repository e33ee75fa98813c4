package io.chronik.it.transactions;

import io.chronik.it.node.Clients;
import io.chronik.it.node.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.IsolationLevel;

/// What a consumer sees of a topic, from its start to its present end.
public final class Visible {
    private Visible() {}

    /// The values in each partition.
    public static List<List<String>> values(Node node, String topic, IsolationLevel isolation) {
        List<List<String>> values = new ArrayList<>();
        read(node, topic, isolation, record -> {
            while (values.size() <= record.partition()) values.add(new ArrayList<>());
            values.get(record.partition()).add(record.value());
        });
        return values;
    }

    /// Tells `reader` of one record after the other, each partition's in order.
    public static void read(
            Node node, String topic, IsolationLevel isolation, Consumer<ConsumerRecord<String, String>> reader) {
        try (var consumer =
                Clients.consumer(node, "isolation.level", isolation.toString(), "allow.auto.create.topics", false)) {
            Clients.readAll(consumer, topic, reader);
        }
    }
}
