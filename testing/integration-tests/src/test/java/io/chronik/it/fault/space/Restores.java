package io.chronik.it.fault.space;

import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;

/// Takes a backup point, and restores a topic from it.
final class Restores implements Workload {
    private final Site site;
    private final Acknowledged orders;
    private final KafkaProducer<String, String> producer;

    Restores(Site site) {
        this.site = site;
        orders = new Acknowledged(site.create("orders", Map.of()), false);
        producer = Site.producer(site.cluster());
    }

    @Override
    public void round() {
        String copy = "orders-" + orders.count();
        orders.send(producer, "key", copy).run();
        site.await("a backup point").untilAsserted(() -> site.chronik("backup now"));
        site.restore(copy, "topic restore orders --backup --as " + copy);
        try (var reader = Site.reader(site.cluster())) {
            orders.checkCopy(site, reader, copy);
        }
        site.delete(copy);
    }

    @Override
    public void close() {
        producer.close(Duration.ZERO);
    }
}
