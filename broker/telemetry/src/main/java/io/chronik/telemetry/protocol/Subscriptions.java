package io.chronik.telemetry.protocol;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.metadata.config.ClientSelector.Attribute;
import io.chronik.metadata.config.ClientSubscription;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.kafka.common.Uuid;

/// The stored subscriptions and the default one. Decides what a client is asked to push.
record Subscriptions(List<ClientSubscription> stored, TelemetrySettings settings) {
    private static final String ALL = "*";

    /// Whole names, so that no metric matches twice, and with one that each kind of librdkafka client has: some of
    /// its releases crash in either case.
    static final List<String> DEFAULT_METRICS = Stream.of(
                    "consumer.connection.creation.total",
                    "consumer.coordinator.commit.latency.avg",
                    "consumer.coordinator.commit.latency.max",
                    "consumer.coordinator.rebalance.latency.max",
                    "consumer.fetch.manager.fetch.latency.avg",
                    "consumer.fetch.manager.fetch.latency.max",
                    "consumer.node.request.latency.avg",
                    "consumer.node.request.latency.max",
                    "consumer.share.fetch.manager.fetch.latency.avg",
                    "consumer.share.fetch.manager.fetch.latency.max",
                    "producer.connection.creation.total",
                    "producer.node.request.latency.avg",
                    "producer.node.request.latency.max",
                    "producer.produce.throttle.time.max",
                    "producer.record.error.total",
                    "producer.record.queue.time.avg",
                    "producer.record.retry.total",
                    "producer.request.latency.avg",
                    "producer.request.latency.max")
            .map("org.apache.kafka."::concat)
            .toList();

    /// What one client is asked for. `metrics` are sorted prefixes.
    record Selection(List<String> metrics, int intervalMs) {
        /// The id is the same on every node, so that a client can push to another one without asking again.
        int id(Uuid instanceId) {
            CRC32C crc = new CRC32C();
            crc.update(String.join(",", metrics).getBytes(UTF_8));
            return (31 * (int) crc.getValue() + intervalMs) ^ instanceId.hashCode();
        }
    }

    /// The matching subscriptions are united, and the shortest interval wins, as in Kafka. The default subscription
    /// adds its metrics, but sets the interval only if no other matches.
    Selection select(Function<Attribute, String> client) {
        SortedSet<String> metrics = new TreeSet<>();
        int intervalMs = ClientSubscription.DEFAULT_INTERVAL_MS;
        boolean matched = false;
        for (ClientSubscription subscription : stored) {
            if (!subscription.selectors().stream().allMatch(one -> one.matches(client.apply(one.attribute()))))
                continue;
            matched = true;
            metrics.addAll(subscription.metrics());
            intervalMs = Math.min(intervalMs, subscription.intervalMs());
        }
        if (metrics.contains(ALL)) return new Selection(List.of(ALL), intervalMs);
        if (!settings.hasDefault()) return new Selection(List.copyOf(metrics), intervalMs);
        if (!matched) return new Selection(DEFAULT_METRICS, settings.defaultIntervalMs());
        metrics.addAll(DEFAULT_METRICS.stream()
                .filter(name -> metrics.stream().noneMatch(name::startsWith))
                .toList());
        return new Selection(List.copyOf(metrics), intervalMs);
    }
}
