package example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.chronik.junit.EmbeddedChronik;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.kafka.test.EmbeddedKafkaBroker;
import org.springframework.kafka.test.utils.KafkaTestUtils;

@SpringBootTest
@EmbeddedChronik(topics = "receipts", brokerProperties = "transaction.state.log.min.isr=1")
@Import(Customer.class)
@Timeout(120)
class ReceiptsTest {
    @Autowired
    KafkaTemplate<String, String> template;

    @Autowired
    Customer customer;

    @RepeatedTest(20)
    void anOrderGetsItsReceiptAndIsCounted(RepetitionInfo repetition) throws InterruptedException {
        order("tea", repetition.getCurrentRepetition());
    }

    @Test
    void anAbortedOrderGetsNone() throws InterruptedException {
        assertThrows(IllegalStateException.class, () -> template.executeInTransaction(transaction -> {
            transaction.send("orders", "ada", "kettle").join();
            throw new IllegalStateException("cancelled");
        }));
        order("mug", 1);
    }

    @RepeatedTest(2)
    void theTopicsAreAsDeclared(@Autowired KafkaAdmin admin) {
        var topics = admin.describeTopics("orders", "receipts");
        assertEquals(6, topics.get("orders").partitions().size());
        assertEquals(2, topics.get("receipts").partitions().size());
    }

    @Test
    void springsTestUtilitiesWork(@Autowired EmbeddedKafkaBroker broker) {
        broker.addTopics("notes");
        var settings = KafkaTestUtils.consumerProps("reader", "false", broker);
        try (var consumer = new KafkaConsumer<Integer, String>(settings)) {
            broker.consumeFromAnEmbeddedTopic(consumer, "notes");
            template.executeInTransaction(transaction -> transaction.send("notes", "hello"));
            assertEquals("hello", KafkaTestUtils.getSingleRecord(consumer, "notes").value());
        }
    }

    private void order(String product, int total) throws InterruptedException {
        template.executeInTransaction(transaction -> transaction.send("orders", "ada", product));
        assertEquals("receipt for " + product, customer.receipts.take());
        assertEquals(total + " x " + product, customer.totals.take());
    }
}
