package example;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.chronik.junit.ChronikExtension;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Import;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.core.KafkaTemplate;

@SpringBootTest
@Import(ReceiptsTest.Customer.class)
@Timeout(30)
class ReceiptsTest {
    @RegisterExtension
    static final ChronikExtension kafka = new ChronikExtension().topic("orders", 1).topic("receipts", 1);

    static class Customer {
        final BlockingQueue<String> receipts = new LinkedBlockingQueue<>();

        @KafkaListener(topics = "receipts", groupId = "customer")
        void take(String receipt) {
            receipts.add(receipt);
        }
    }

    @Autowired
    KafkaTemplate<String, String> template;

    @Autowired
    Customer customer;

    @RepeatedTest(48)
    void anOrderGetsItsReceipt(RepetitionInfo repetition) throws InterruptedException {
        orderAndExpectReceipts(List.of("order " + repetition.getCurrentRepetition()));
    }

    @Test
    void alsoWhenTheClusterRefusesItAtFirst() throws InterruptedException {
        kafka.refuse(1);
        orderAndExpectReceipts(List.of("tea"));
    }

    @Test
    void aSlowClusterKeepsTheOrder() throws InterruptedException {
        kafka.slow(Duration.ofMillis(20));
        orderAndExpectReceipts(List.of("tea", "mug", "kettle"));
    }

    private void orderAndExpectReceipts(List<String> orders) throws InterruptedException {
        orders.forEach(order -> template.send("orders", order));
        for (String order : orders) assertEquals("receipt for " + order, customer.receipts.take());
    }
}
