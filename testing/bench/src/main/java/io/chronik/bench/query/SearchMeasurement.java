package io.chronik.bench.query;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import io.chronik.bench.load.Topics;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/// Indexes a topic that is already full, beside plain Lucene, and searches it.
public record SearchMeasurement(QueriedNode node, int records) {
    private static final String ENABLE = "chronik.search.enable";
    private static final int SEARCHES = 600;
    private static final int FRESH_RECORDS = 200;
    private static final int PRODUCER_TURNS = 3;

    public Measured run() throws Exception {
        Payments payments = new Payments(records);
        String topic = node.fill(payments);
        Path file = payments.writeTo(node.work.resolve("payments.json"));
        double dataBytes = Files.size(file) - records;
        AtomicLong peerBytes = new AtomicLong();
        double peerSeconds =
                Timing.seconds(() -> peerBytes.addAndGet(PlainLucene.index(file, node.work.resolve("lucene"))));
        Files.delete(file);
        node.topics.alter(topic, Map.of(ENABLE, "true"));
        double seconds = Timing.seconds(() -> node.awaitIndex(topic, records));
        List<Double> searches = searchSeconds(topic);
        double indexBytes = node.awaitIndex(topic, records).sizeBytes();
        List<Double> found = secondsUntilFound(topic);
        return producersDuringIndexing(topic)
                .with(Figures.MILLIONS, records / 1e6)
                .with(Metric.RECORDS_PER_SECOND, records / seconds)
                .with(Figures.INDEXING_RATIO, peerSeconds / seconds)
                .with(Figures.SIZE_RATIO, indexBytes / dataBytes)
                .with("luceneSizeRatio", peerBytes.get() / dataBytes)
                .with(Metric.P50_MS, 1e3 * Timing.median(searches))
                .with(Figures.SEARCH_P95_MS, 1e3 * Timing.percentile(searches, 95))
                .with(Figures.FOUND_P99_MS, 1e3 * Timing.percentile(found, 99));
    }

    /// The first tenth warms up.
    private List<Double> searchSeconds(String topic) throws Exception {
        SplittableRandom random = new SplittableRandom(1);
        List<Double> seconds = new ArrayList<>();
        long hits = 0;
        for (int i = 0; i < SEARCHES; i++) {
            String body = "{\"query\":" + query(i, random) + "}";
            List<JsonNode> found = new ArrayList<>();
            seconds.add(Timing.seconds(() -> found.add(node.search(topic, body))));
            hits += found.getFirst().size();
        }
        if (hits < SEARCHES) throw new IllegalStateException("the searches found only " + hits + " records");
        return seconds.subList(SEARCHES / 10, SEARCHES);
    }

    private String query(int number, SplittableRandom random) {
        String word = "{\"match\":{\"note\":\"" + Payments.word(random) + "\"}}";
        String words = Payments.word(random) + " " + Payments.word(random);
        return switch (number % 5) {
            case 0 -> word;
            case 1 -> "{\"match\":{\"note\":\"" + words + "\"}}";
            case 2 -> "{\"match_phrase\":{\"note\":\"" + words + "\"}}";
            case 3 -> "{\"term\":{\"id\":" + random.nextInt(records) + "}}";
            default ->
                "{\"bool\":{\"must\":" + word + ",\"filter\":[{\"match\":{\"country\":\""
                        + Payments.pick(Payments.COUNTRIES, random) + "\"}},{\"range\":{\"cents\":{\"gte\":50000}}}]}}";
        };
    }

    /// From a record's acknowledgement to the response of the first search that has it.
    private List<Double> secondsUntilFound(String topic) throws Exception {
        List<Double> seconds = new ArrayList<>();
        for (int i = 0; i < FRESH_RECORDS; i++) {
            node.send(topic, "{\"note\":\"fresh" + i + "\"}");
            String body = "{\"query\":{\"match\":{\"note\":\"fresh" + i + "\"}}}";
            seconds.add(Timing.seconds(() -> {
                Topics.await(() -> !node.search(topic, body).isEmpty());
                return true;
            }));
        }
        return seconds;
    }

    private Measured producersDuringIndexing(String topic) {
        List<Measured> quiet = new ArrayList<>();
        List<Measured> busy = new ArrayList<>();
        node.produceAtFixedRate();
        for (int turn = 0; turn < PRODUCER_TURNS; turn++) {
            node.topics.alter(topic, Map.of(ENABLE, "false"));
            Timing.await(() -> node.index(topic).isEmpty());
            quiet.add(node.produceAtFixedRate());
            node.topics.alter(topic, Map.of(ENABLE, "true"));
            node.awaitIndex(topic, 1);
            busy.add(node.produceAtFixedRate());
        }
        return Timing.producerRatios(busy, quiet);
    }
}
