package example;

import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Consumed;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.Produced;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.context.annotation.Bean;
import org.springframework.kafka.annotation.EnableKafkaStreams;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.messaging.handler.annotation.SendTo;

/** Answers each order with a receipt, in a transaction, and counts the orders of each product. */
@SpringBootApplication(proxyBeanMethods = false)
@EnableKafkaStreams
public class Receipts {
    @Bean
    NewTopic ordersTopic() {
        return TopicBuilder.name("orders").partitions(6).build();
    }

    @Bean
    NewTopic totalsTopic() {
        return TopicBuilder.name("totals").partitions(1).compact().build();
    }

    @KafkaListener(topics = "orders", groupId = "receipts")
    @SendTo("receipts")
    String receiptFor(String product) {
        return "receipt for " + product;
    }

    @Bean
    KStream<String, String> totals(StreamsBuilder builder) {
        var text = Serdes.String();
        var totals = builder.stream("orders", Consumed.with(text, text))
                .groupBy((key, product) -> product, Grouped.with(text, text))
                .count()
                .toStream()
                .mapValues((product, count) -> count + " x " + product);
        totals.to("totals", Produced.with(text, text));
        return totals;
    }
}
