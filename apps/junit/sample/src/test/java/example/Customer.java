package example;

import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.springframework.kafka.annotation.KafkaListener;

class Customer {
    final BlockingQueue<String> receipts = new LinkedBlockingQueue<>();
    final BlockingQueue<String> totals = new LinkedBlockingQueue<>();

    @KafkaListener(topics = "receipts", groupId = "customer")
    void onReceipt(String receipt) {
        receipts.add(receipt);
    }

    @KafkaListener(topics = "totals", groupId = "accountant")
    void onTotal(String total) {
        totals.add(total);
    }
}
