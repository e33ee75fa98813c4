package example;

import java.time.Duration;
import java.util.List;
import java.util.Properties;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/** Produces a record with the Apache Kafka client, then consumes it in a group. */
public final class ProduceAndConsume {
    public static void main(String[] args) throws ExecutionException, InterruptedException {
        String topic = System.getenv().getOrDefault("TOPIC", "greetings");

        try (var producer = new KafkaProducer<>(connection(), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "ann", "hello from Java")).get();
        }

        Properties config = connection();
        config.put("group.id", "example-java");
        config.put("auto.offset.reset", "earliest");
        try (var consumer = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            ConsumerRecords<String, String> records;
            do {
                records = consumer.poll(Duration.ofSeconds(1));
            } while (records.isEmpty());
            records.forEach(record -> System.out.println("offset " + record.offset() + ": " + record.value()));
            consumer.commitSync();
        }
    }

    private static Properties connection() {
        Properties config = new Properties();
        config.put("bootstrap.servers", System.getenv().getOrDefault("BOOTSTRAP_SERVERS", "127.0.0.1:9092"));
        String caFile = System.getenv("CA_FILE");
        if (caFile != null) { // TLS and SCRAM
            config.put("security.protocol", "SASL_SSL");
            config.put("ssl.truststore.type", "PEM");
            config.put("ssl.truststore.location", caFile);
            config.put("sasl.mechanism", "SCRAM-SHA-512");
            config.put(
                    "sasl.jaas.config",
                    "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"%s\" password=\"%s\";"
                            .formatted(System.getenv("SASL_USERNAME"), System.getenv("SASL_PASSWORD")));
        }
        return config;
    }
}
