package io.chronik.metadata.config;

import io.chronik.metadata.ClusterImage;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidRequestException;

/// A client metrics subscription (KIP-714): the configs of one CLIENT_METRICS resource.
///
/// @param metrics prefixes of metric names, or `*`
/// @param selectors a client must match all of them
public record ClientSubscription(String name, List<String> metrics, int intervalMs, List<ClientSelector> selectors) {
    public static final int DEFAULT_INTERVAL_MS = 300_000;

    private static final String METRICS = "metrics";
    private static final String INTERVAL_MS = "interval.ms";
    private static final String MATCH = "match";
    private static final Set<String> NAMES = Set.of(METRICS, INTERVAL_MS, MATCH);
    private static final int MIN_INTERVAL_MS = 100;
    private static final int MAX_INTERVAL_MS = 3_600_000;

    /// The stored subscriptions, sorted by name. Visits the configs of all resources.
    public static List<ClientSubscription> allOf(ClusterImage image) {
        return image.configs().entrySet().stream()
                .filter(entry -> entry.getKey().type() == ConfigResource.Type.CLIENT_METRICS)
                .map(entry -> parse(entry.getKey().name(), entry.getValue()))
                .sorted(Comparator.comparing(ClientSubscription::name))
                .toList();
    }

    /// Throws the `ApiException` with which Kafka rejects these configs, if any.
    public static void check(Map<String, String> configs) {
        for (String key : configs.keySet()) {
            if (!NAMES.contains(key)) throw new InvalidRequestException("Unknown client metrics configuration: " + key);
        }
        parse("", configs).selectors.forEach(ClientSelector::check);
    }

    private static ClientSubscription parse(String name, Map<String, String> configs) {
        List<String> metrics = list(configs, METRICS);
        int intervalMs = intervalMs(configs);
        // As in Kafka, the last expression for an attribute replaces earlier ones.
        Map<ClientSelector.Attribute, ClientSelector> selectors = new EnumMap<>(ClientSelector.Attribute.class);
        for (String element : list(configs, MATCH)) {
            ClientSelector selector = ClientSelector.parse(element);
            selectors.put(selector.attribute(), selector);
        }
        return new ClientSubscription(name, metrics, intervalMs, List.copyOf(selectors.values()));
    }

    private static List<String> list(Map<String, String> configs, String key) {
        List<String> elements = ListValue.elements(configs.getOrDefault(key, ""));
        if (elements.contains(""))
            throw new InvalidConfigurationException("Invalid value for " + key + ": an element must not be empty");
        return elements;
    }

    private static int intervalMs(Map<String, String> configs) {
        String text = configs.get(INTERVAL_MS);
        if (text == null) return DEFAULT_INTERVAL_MS;
        int intervalMs;
        try {
            intervalMs = Integer.parseInt(text.strip());
        } catch (NumberFormatException e) {
            throw new InvalidConfigurationException(
                    "Invalid value for " + INTERVAL_MS + ": must be a whole number of milliseconds, as in 60000", e);
        }
        if (intervalMs < MIN_INTERVAL_MS || intervalMs > MAX_INTERVAL_MS) {
            throw new InvalidRequestException("Invalid value " + intervalMs + " for " + INTERVAL_MS
                    + ": must be between " + MIN_INTERVAL_MS + " and " + MAX_INTERVAL_MS + " (1 hour)");
        }
        return intervalMs;
    }
}
