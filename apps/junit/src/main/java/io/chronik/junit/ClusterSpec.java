package io.chronik.junit;

import io.chronik.junit.bridge.Hosted.DeclaredTopic;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The cluster that a test class asks for.
///
/// @param ports one for each node; 0 is any free port
/// @param properties the names of the properties that get the bootstrap servers
record ClusterSpec(
        List<Integer> ports, Map<String, String> settings, List<DeclaredTopic> topics, Set<String> properties) {
    static final String SPRING_PROPERTY = "spring.kafka.bootstrap-servers";
    static final ClusterSpec DEFAULT = of(Map.of(), List.of());

    static ClusterSpec of(Map<String, String> settings, List<DeclaredTopic> topics) {
        return new ClusterSpec(List.of(0), Map.copyOf(settings), List.copyOf(topics), Set.of(SPRING_PROPERTY));
    }

    /// `placeholders` resolves those in a text.
    static ClusterSpec of(EmbeddedChronik annotation, UnaryOperator<String> placeholders) {
        if (annotation.partitions() < 1) throw invalid("partitions must be at least 1");
        var topics = Stream.of(annotation.topics())
                .map(placeholders)
                .distinct()
                .map(name -> new DeclaredTopic(name, annotation.partitions(), Map.of()))
                .toList();
        var properties = Stream.of(
                        SPRING_PROPERTY, "spring.embedded.kafka.brokers", annotation.bootstrapServersProperty())
                .filter(name -> !name.isBlank())
                .collect(Collectors.toUnmodifiableSet());
        return new ClusterSpec(portsOf(annotation), settingsOf(annotation, placeholders), topics, properties);
    }

    static boolean hasPlaceholders(EmbeddedChronik annotation) {
        return annotation.toString().contains("${");
    }

    /// This spec with the settings and topics of `other`, which win.
    ClusterSpec and(ClusterSpec other) {
        Map<String, String> allSettings = new HashMap<>(settings);
        allSettings.putAll(other.settings);
        Map<String, DeclaredTopic> allTopics = new LinkedHashMap<>();
        Stream.concat(topics.stream(), other.topics.stream()).forEach(topic -> allTopics.put(topic.name(), topic));
        return new ClusterSpec(ports, Map.copyOf(allSettings), List.copyOf(allTopics.values()), properties);
    }

    boolean mayHaveFixedPorts() {
        return ports.stream().anyMatch(port -> port != 0)
                || settings.keySet().stream().anyMatch(name -> name.matches("port|listeners|.*\\.listener"));
    }

    private static List<Integer> portsOf(EmbeddedChronik annotation) {
        int count = annotation.count() == 1 ? annotation.value() : annotation.count();
        if (annotation.value() != 1 && annotation.value() != count) throw invalid("set value or count, not both");
        if (count < 1) throw invalid("count must be at least 1");
        List<Integer> ports = IntStream.of(annotation.ports()).boxed().toList();
        if (ports.equals(List.of(0))) return Collections.nCopies(count, 0);
        if (ports.size() != count || ports.stream().anyMatch(port -> port < 0 || port > 65_535))
            throw invalid("ports must have a number from 0 to 65535 for each node, and count is " + count);
        return ports;
    }

    private static Map<String, String> settingsOf(EmbeddedChronik annotation, UnaryOperator<String> placeholders) {
        Properties all = new Properties();
        all.setProperty("num.partitions", Integer.toString(annotation.partitions()));
        try {
            if (!annotation.brokerPropertiesLocation().isBlank()) {
                try (InputStream file = open(placeholders.apply(annotation.brokerPropertiesLocation()))) {
                    all.load(file);
                }
                all.replaceAll((name, value) -> placeholders.apply(value.toString()));
            }
            for (String line : annotation.brokerProperties()) all.load(new StringReader(placeholders.apply(line)));
        } catch (IOException e) {
            throw invalid("cannot read brokerPropertiesLocation: " + e);
        }
        return all.stringPropertyNames().stream()
                .collect(Collectors.toUnmodifiableMap(
                        name -> name, name -> all.getProperty(name).strip()));
    }

    private static InputStream open(String location) throws IOException {
        if (location.startsWith("file:")) return Files.newInputStream(Path.of(location.substring("file:".length())));
        String name = location.replaceFirst("^(classpath:)?/?", "");
        InputStream resource = Thread.currentThread().getContextClassLoader().getResourceAsStream(name);
        if (resource == null) throw new IOException(name + " is not on the class path");
        return resource;
    }

    private static IllegalStateException invalid(String problem) {
        return new IllegalStateException("@EmbeddedChronik: " + problem);
    }
}
