package io.chronik.bench.report;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.bench.cases.Cases;
import io.chronik.bench.load.Measured;
import io.chronik.bench.load.Metric;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// The results of one commit: facts about the machine, and the figures of every run in order, by case and
/// broker.
public final class Results {
    private static final JsonMapper JSON =
            JsonMapper.builder().enable(SerializationFeature.INDENT_OUTPUT).build();

    private final Map<String, Object> facts;

    private final Map<String, Map<String, List<Measured>>> runs = new LinkedHashMap<>();

    public Results(Map<String, Object> facts) {
        this.facts = new LinkedHashMap<>(facts);
    }

    public void add(String caseName, String broker, Measured measured) {
        runs.computeIfAbsent(caseName, name -> new LinkedHashMap<>())
                .computeIfAbsent(broker, name -> new ArrayList<>())
                .add(measured);
    }

    public Map<String, Object> facts() {
        return facts;
    }

    /// A fact that is a number; NaN when it is not known.
    double fact(String name) {
        Object value = facts.get(name);
        return value == null ? Double.NaN : Double.parseDouble(value.toString());
    }

    /// One figure of every run, in order; NaN for a run that lacks it.
    public List<Double> values(String caseName, String broker, String metric) {
        return runs.getOrDefault(caseName, Map.of()).getOrDefault(broker, List.of()).stream()
                .map(measured -> measured.get(metric))
                .toList();
    }

    /// How many runs have the figure, and how long Chronik's took: `5 × 6 s`, or `5 × 60 s, Kafka 1`.
    String runs(String caseName, String metric) {
        long own = count(caseName, Cases.CHRONIK, metric);
        long kafka = count(caseName, Cases.KAFKA, metric);
        String each = Statistics.of(values(caseName, Cases.CHRONIK, Metric.SECONDS))
                .map(seconds -> " × " + Numbers.plain(Math.max(1, Math.rint(seconds.median()))) + " s")
                .orElse("");
        return own + each + (kafka == 0 || kafka == own ? "" : ", Kafka " + kafka);
    }

    private long count(String caseName, String broker, String metric) {
        return values(caseName, broker, metric).stream()
                .filter(value -> !value.isNaN())
                .count();
    }

    /// Replaces all runs of that case with those of `other`.
    void takeCase(String caseName, Results other) {
        runs.put(caseName, other.runs.getOrDefault(caseName, Map.of()));
    }

    /// The commit and the machine, as sentences.
    String origin() {
        return """
                Measured at %s, on %s cores (%s) that the brokers share with the clients.
                A synced write to the local disk takes %s ms.\n""".formatted(
                        facts.get("commit"),
                        facts.get("cores"),
                        facts.get("processor"),
                        Numbers.number(fact(Metric.SYNCED_WRITE_MS)));
    }

    public void write(Path file) {
        ObjectNode root = JSON.createObjectNode();
        root.set("facts", JSON.valueToTree(facts));

        root.set("cases", JSON.valueToTree(casesAsMaps()));

        try {
            Files.createDirectories(file.toAbsolutePath().getParent());
            Files.writeString(file, JSON.writeValueAsString(root) + "\n");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Map<String, Map<String, List<Map<String, Double>>>> casesAsMaps() {
        Map<String, Map<String, List<Map<String, Double>>>> cases = new LinkedHashMap<>();
        runs.forEach((name, brokers) -> {
            Map<String, List<Map<String, Double>>> byBroker = new LinkedHashMap<>();
            brokers.forEach((broker, measured) -> byBroker.put(
                    broker, measured.stream().map(Measured::figures).toList()));
            cases.put(name, byBroker);
        });
        return cases;
    }

    public static Results read(Path file) {
        try {
            JsonNode root = JSON.readTree(Files.readString(file));
            Map<String, Object> facts = new LinkedHashMap<>();
            root.path("facts")
                    .properties()
                    .forEach(fact -> facts.put(fact.getKey(), fact.getValue().asText()));
            Results results = new Results(facts);

            root.path("cases")
                    .properties()
                    .forEach(named -> named.getValue()
                            .properties()
                            .forEach(broker -> ((ArrayNode) broker.getValue())
                                    .forEach(run -> results.add(named.getKey(), broker.getKey(), measured(run)))));
            return results;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Measured measured(JsonNode run) {
        return new Measured(numbers(run));
    }

    private static Map<String, Double> numbers(JsonNode node) {
        Map<String, Double> numbers = new LinkedHashMap<>();
        node.properties()
                .forEach(named -> numbers.put(named.getKey(), named.getValue().asDouble()));
        return numbers;
    }
}
