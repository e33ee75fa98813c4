package example;

import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.messaging.handler.annotation.SendTo;

/// Answers each order with a receipt.
@SpringBootApplication(proxyBeanMethods = false)
public class Receipts {
    @KafkaListener(topics = "orders", groupId = "receipts")
    @SendTo("receipts")
    String receiptFor(String order) {
        return "receipt for " + order;
    }
}
