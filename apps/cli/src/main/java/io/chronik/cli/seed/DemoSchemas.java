package io.chronik.cli.seed;

import io.chronik.admin.schema.BoundSubjects;
import io.chronik.admin.schema.RecordEncoder;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.protocol.Json;
import io.chronik.schemas.SchemaType;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.ProducerRecord;

/// The demo's topics with schemas: one in each format.
final class DemoSchemas {
    static final String SHIPMENTS = "demo-shipments";
    static final String STOCK = "demo-stock";
    static final String REVIEWS = "demo-reviews";

    private static final int RECORDS_PER_TOPIC = 100;

    private static final String SHIPMENT = """
            {"type": "record", "name": "Shipment", "namespace": "shop", "doc": "A parcel on its way to a customer.",
             "fields": [
              {"name": "order", "type": "string"},
              {"name": "carrier", "type": {"type": "enum", "name": "Carrier", "symbols": ["POST", "COURIER", "BIKE"]}},
              {"name": "weightGrams", "type": "int"}%s]}
            """;
    private static final String TRACKING_FIELD = """
            , {"name": "trackingCode", "type": ["null", "string"], "default": null}
            """;
    private static final String STOCK_LEVEL = """
            syntax = "proto3";
            package shop;

            message StockLevel {
              string article = 1;
              string warehouse = 2;
              int32 quantity = 3;
            }
            """;
    private static final String REVIEW = """
            {"$schema": "http://json-schema.org/draft-07/schema#", "title": "Review", "type": "object",
             "properties": {
              "article": {"type": "string"},
              "stars": {"type": "integer", "minimum": 1, "maximum": 5},
              "comment": {"type": "string"}},
             "required": ["article", "stars"], "additionalProperties": false}
            """;

    private record Shipment(String order, String carrier, int weightGrams, Optional<String> trackingCode) {}

    private record StockLevel(String article, String warehouse, int quantity) {}

    private record Review(String article, int stars, String comment) {}

    private final RegistryClient client;
    private final DemoShop shop;
    private final Random random = new Random();

    DemoSchemas(RegistryClient client, DemoShop shop) {
        this.client = client;
        this.shop = shop;
    }

    /// Registers the schemas, and returns the records by topic.
    Map<String, List<ProducerRecord<String, byte[]>>> generate() {
        RecordEncoder untracked = register(SHIPMENTS, SchemaType.AVRO, SHIPMENT.formatted(""));
        RecordEncoder tracked = register(SHIPMENTS, SchemaType.AVRO, SHIPMENT.formatted(TRACKING_FIELD));
        RecordEncoder stock = register(STOCK, SchemaType.PROTOBUF, STOCK_LEVEL);
        RecordEncoder reviews = register(REVIEWS, SchemaType.JSON, REVIEW);
        List<ProducerRecord<String, byte[]>> records = new ArrayList<>();
        for (int i = 0; i < RECORDS_PER_TOPIC; i++) {
            boolean isTracked = i >= RECORDS_PER_TOPIC / 2;
            Shipment shipment = shipment(i, isTracked);
            records.add(record(SHIPMENTS, shipment.order, isTracked ? tracked : untracked, shipment));
            StockLevel level = new StockLevel(shop.anyArticle(), shop.anyCity(), random.nextInt(1, 500));
            records.add(record(STOCK, level.article, stock, level));
            // Every article gets every rating, so that the demo's questions always have an answer.
            int stars = 1 + i % 5;
            String article = shop.article(i);
            Review review = new Review(article, stars, DemoReviews.comment(article, stars, shop));
            records.add(record(REVIEWS, review.article, reviews, review));
        }
        return records.stream().collect(Collectors.groupingBy(ProducerRecord::topic));
    }

    private Shipment shipment(int number, boolean isTracked) {
        return new Shipment(
                "o-" + (1_000 + number),
                shop.any(List.of("POST", "COURIER", "BIKE")),
                random.nextInt(100, 5_000),
                isTracked ? Optional.of("T" + random.nextInt(100_000, 1_000_000)) : Optional.empty());
    }

    private RecordEncoder register(String topic, SchemaType type, String text) {
        String subject = new BoundSubjects(client, topic).subject(RecordPart.VALUE);
        SchemaVersion version = client.register(subject, SchemaDefinition.of(type, text, List.of()), false);
        return RecordEncoder.of(client, subject, Integer.toString(version.version()), Optional.empty());
    }

    private static ProducerRecord<String, byte[]> record(
            String topic, String key, RecordEncoder encoder, Object value) {
        return new ProducerRecord<>(topic, key, encoder.encode(Json.line(value)));
    }
}
