package io.chronik.cli.seed;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.protocol.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.ProducerRecord;

/// Generates the data of a small shop: customers, orders and payments.
final class DemoShop {
    static final String CUSTOMERS = "demo-customers";
    static final String ORDERS = "demo-orders";
    static final String PAYMENTS = "demo-payments";

    private static final int CUSTOMER_COUNT = 200;
    private static final List<String> CITIES =
            List.of("Berlin", "São Paulo", "Lagos", "東京", "Kraków", "Austin", "Mumbai", "Zürich");
    private static final List<Article> ARTICLES = List.of(
            new Article("espresso beans", 1450),
            new Article("hand grinder", 6900),
            new Article("paper filters", 425),
            new Article("kettle", 4999),
            new Article("mug", 1200),
            new Article("green tea", 875));

    private record Article(String name, int cents) {}

    private record Customer(String id, String city, String tier, boolean newsletter) {}

    private record Item(String article, int quantity, double price) {}

    private record Order(String id, String customer, String status, double total, List<Item> items) {}

    private record Payment(String order, String method, double amount, String result, Optional<String> reason) {}

    private final Random random;

    DemoShop(Random random) {
        this.random = random;
    }

    List<ProducerRecord<String, String>> customers(long timeMs) {
        return IntStream.range(0, CUSTOMER_COUNT)
                .mapToObj(number -> customer("c-" + number, timeMs))
                .toList();
    }

    /// An order and its payment, and occasionally an update of the customer.
    List<ProducerRecord<String, String>> sale(long timeMs) {
        String id = "o-" + timeMs / 10 % 100_000_000;
        String customer = "c-" + random.nextInt(CUSTOMER_COUNT);
        List<Item> items = new ArrayList<>();
        int cents = 0;
        for (int left = random.nextInt(1, 4); left > 0; left--) {
            Article article = any(ARTICLES);
            items.add(new Item(article.name, random.nextInt(1, 4), article.cents / 100.0));
            cents += article.cents * items.getLast().quantity;
        }
        boolean paid = random.nextInt(25) > 0;
        Optional<String> reason = paid
                ? Optional.empty()
                : Optional.of(any(List.of("insufficient funds", "limit exceeded", "suspected fraud")));
        List<ProducerRecord<String, String>> records = new ArrayList<>();
        records.add(record(
                ORDERS, timeMs, customer, new Order(id, customer, paid ? "paid" : "failed", cents / 100.0, items)));
        records.add(record(
                PAYMENTS,
                timeMs,
                id,
                new Payment(
                        id,
                        any(List.of("card", "wallet", "transfer")),
                        cents / 100.0,
                        paid ? "approved" : "declined",
                        reason)));
        if (random.nextInt(30) == 0) records.add(customer(customer, timeMs));
        return records;
    }

    private ProducerRecord<String, String> customer(String id, long timeMs) {
        return record(
                CUSTOMERS,
                timeMs,
                id,
                new Customer(id, any(CITIES), any(List.of("new", "regular", "gold")), random.nextBoolean()));
    }

    private ProducerRecord<String, String> record(String topic, long timeMs, String key, Object value) {
        var record = new ProducerRecord<>(topic, null, timeMs, key, Json.line(value));
        record.headers().add("source", any(List.of("web", "app", "store")).getBytes(UTF_8));
        return record;
    }

    String anyArticle() {
        return any(ARTICLES).name;
    }

    /// Goes through the articles in turn.
    String article(int number) {
        return ARTICLES.get(number % ARTICLES.size()).name;
    }

    String anyCity() {
        return any(CITIES);
    }

    <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
