package io.chronik.cli.seed;

import io.chronik.admin.AdminResults;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/// A [DemoShop] at work: ten orders a second, a group that keeps up with them, and one that falls behind.
public final class Demo {
    public static final String WHAT =
            "producing to demo-orders, demo-payments and demo-customers; the consumer group demo-billing"
                    + " falls behind";

    private static final long SALE_MS = 100;
    private static final int PAST_SALES = 3_000;

    /// The slow group takes one order in the time of so many.
    private static final int SALES_PER_BILL = 2;

    private final Map<String, Object> properties;
    private final DemoShop shop = new DemoShop(new Random());
    private final CountDownLatch stopped = new CountDownLatch(1);
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    /// `properties` are those of a client.
    public Demo(Map<String, Object> properties) {
        this.properties = properties;
    }

    /// Makes the topics and their last five minutes, unless they exist.
    public void prepare() {
        Map<String, String> hour = Map.of("retention.ms", "3600000", "segment.ms", "600000");
        try (Admin admin = Admin.create(properties);
                var producer = producer()) {
            Seed.create(admin, topic(DemoShop.CUSTOMERS, 1, Map.of("cleanup.policy", "compact")));
            Seed.create(admin, topic(DemoShop.PAYMENTS, 3, hour));
            if (!Seed.create(admin, topic(DemoShop.ORDERS, 3, hour))) return;
            long beginMs = System.currentTimeMillis() - PAST_SALES * SALE_MS;
            List<ProducerRecord<String, String>> past = new ArrayList<>(shop.customers(beginMs));
            for (int sale = 0; sale < PAST_SALES; sale++) past.addAll(shop.sale(beginMs + sale * SALE_MS));
            send(producer, past);
        }
    }

    /// Until [#stop], or until the cluster refuses.
    public void run() {
        try (var producer = producer();
                var shipping = consumer("demo-shipping", 500);
                var billing = consumer("demo-billing", 1)) {
            for (long sale = 0;
                    !stopped.await(SALE_MS - System.currentTimeMillis() % SALE_MS, TimeUnit.MILLISECONDS);
                    sale++) {
                send(producer, shop.sale(System.currentTimeMillis()));
                shipping.poll(Duration.ZERO);
                if (sale % SALES_PER_BILL == 0) billing.poll(Duration.ZERO);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            ended.complete(true);
        }
    }

    /// Gives the groups a moment to leave, so that their offsets can be reset at once.
    public void stop() {
        stopped.countDown();
        ended.completeOnTimeout(false, 2, TimeUnit.SECONDS).join();
    }

    private static NewTopic topic(String name, int partitions, Map<String, String> configs) {
        return new NewTopic(name, Optional.of(partitions), Optional.empty()).configs(configs);
    }

    private static void send(KafkaProducer<String, String> producer, List<ProducerRecord<String, String>> records) {
        records.stream().map(producer::send).toList().forEach(AdminResults::await);
    }

    private KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer());
    }

    private KafkaConsumer<String, String> consumer(String group, int perPoll) {
        Map<String, Object> all = new HashMap<>(properties);
        all.put("client.id", properties.get("client.id") + "-" + group);
        all.putAll(Map.of(
                "group.id",
                group,
                "auto.offset.reset",
                "earliest",
                "max.poll.records",
                perPoll,
                "auto.commit.interval.ms",
                1_000,
                "session.timeout.ms",
                10_000,
                "max.partition.fetch.bytes",
                16_384));
        var consumer = new KafkaConsumer<>(all, new StringDeserializer(), new StringDeserializer());
        consumer.subscribe(List.of(DemoShop.ORDERS));
        return consumer;
    }
}
