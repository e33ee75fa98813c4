package io.chronik.cli.schema;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.record.Filter;
import io.chronik.admin.record.FilterMatcher;
import io.chronik.admin.schema.Decoded;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaCache;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/// Reads the values of a topic's first partition with the decoder and filter of `chronik consume`, which itself writes
/// only to the process's output. It keeps nothing between calls. A value that it cannot decode is `{}`.
record FreshReader(Map<String, Object> properties) {
    List<String> shown(String topic) {
        return read(topic, "", false);
    }

    List<String> typed(String topic) {
        return read(topic, "", true);
    }

    List<String> read(String topic, String filter, boolean isTyped) {
        Map<String, Object> quick = new HashMap<>(properties);
        quick.put("fetch.max.wait.ms", 1);
        try (var registry = new RegistryConnection(properties);
                var consumer = new KafkaConsumer<>(quick, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            var decoder = new RecordDecoder(new RegistryClient(registry::send), new SchemaCache(), () -> 0);
            var matcher = new FilterMatcher(Filter.parse(filter));
            var partition = new TopicPartition(topic, 0);
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            List<String> values = new ArrayList<>();
            while (consumer.position(partition) < end) {
                for (var record : consumer.poll(Duration.ofMillis(20))) {
                    if (!matcher.matches(record, decoder)) continue;
                    ByteBuffer data = ByteBuffer.wrap(record.value());
                    Decoded decoded = isTyped
                            ? decoder.typed(topic, RecordPart.VALUE, null, data)
                            : decoder.decode(topic, RecordPart.VALUE, null, data);
                    values.add(
                            switch (decoded) {
                                case Decoded.Typed typed -> typed.json();
                                case Decoded.AsJson shown -> shown.json();
                                case Decoded.Plain _, Decoded.Undecodable _ -> "{}";
                            });
                }
            }
            return values;
        }
    }
}
