package io.chronik.telemetry.view;

import static java.util.Comparator.comparing;

import io.chronik.admin.client.ClientInfo;
import io.chronik.admin.client.ClientInfo.ErrorCount;
import io.chronik.admin.client.ClientInfo.Latency;
import io.chronik.admin.client.ClientInfo.PushedMetric;
import io.chronik.admin.client.ClientInfo.Reported;
import io.chronik.admin.client.ClientInfo.TopicUse;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;

/// Combines what several nodes know about the same client, from all its addresses.
final class ClientMerge {
    private static final Comparator<ClientInfo> CLIENTS = comparing(ClientInfo::clientId)
            .thenComparing(ClientInfo::software)
            .thenComparing(ClientInfo::version)
            .thenComparing(ClientInfo::user);
    private static final Comparator<TopicUse> TOPICS =
            comparing(TopicUse::topic).thenComparing(TopicUse::role);
    private static final Comparator<ErrorCount> ERRORS =
            comparing(ErrorCount::api).thenComparing(ErrorCount::error);
    private static final Comparator<PushedMetric> METRICS = comparing(PushedMetric::name)
            .thenComparing(metric -> metric.topic().orElse(""))
            .thenComparing(PushedMetric::labels)
            .thenComparing(PushedMetric::instanceId);

    private ClientMerge() {}

    /// The result and all its lists are sorted.
    static List<ClientInfo> of(Collection<ClientInfo> parts) {
        Map<ClientInfo, List<ClientInfo>> byClient = new TreeMap<>(CLIENTS);
        for (ClientInfo part : parts)
            byClient.computeIfAbsent(part, _ -> new ArrayList<>()).add(part);
        return byClient.values().stream().map(ClientMerge::client).toList();
    }

    private static ClientInfo client(List<ClientInfo> parts) {
        ClientInfo first = parts.getFirst();
        return new ClientInfo(
                first.clientId(),
                first.user(),
                first.software(),
                first.version(),
                all(parts, ClientInfo::addresses).distinct().sorted().toList(),
                all(parts, ClientInfo::nodes).distinct().sorted().toList(),
                parts.stream().mapToInt(ClientInfo::connections).sum(),
                parts.stream().mapToLong(ClientInfo::idleMs).min().orElseThrow(),
                merged(all(parts, ClientInfo::topics), TOPICS, ClientMerge::topic),
                merged(all(parts, ClientInfo::errors), ERRORS, ClientMerge::error),
                parts.stream().flatMap(part -> part.reported().stream()).reduce(Reported::plus),
                merged(all(parts, ClientInfo::metrics), METRICS, ClientMerge::metric));
    }

    private static <T> Stream<T> all(List<ClientInfo> parts, Function<ClientInfo, List<T>> items) {
        return parts.stream().flatMap(part -> items.apply(part).stream());
    }

    private static <T> List<T> merged(Stream<T> items, Comparator<T> order, BinaryOperator<T> sum) {
        Map<T, T> merged = new TreeMap<>(order);
        items.forEach(item -> merged.merge(item, item, sum));
        return List.copyOf(merged.values());
    }

    private static TopicUse topic(TopicUse one, TopicUse other) {
        return new TopicUse(
                one.topic(),
                one.role(),
                one.sizeBytes() + other.sizeBytes(),
                one.errors() + other.errors(),
                Latency.merge(one.latency(), other.latency()));
    }

    private static ErrorCount error(ErrorCount one, ErrorCount other) {
        return new ErrorCount(
                one.api(), one.error(), one.count() + other.count(), Math.min(one.idleMs(), other.idleMs()));
    }

    /// An instance may change the node that it pushes to. Each node then has a part of its counters.
    private static PushedMetric metric(PushedMetric one, PushedMetric other) {
        PushedMetric newer = one.idleMs() <= other.idleMs() ? one : other;
        double sum = one.value() + other.value();
        if (!newer.isCounter() || !Double.isFinite(sum)) return newer;
        return new PushedMetric(
                newer.instanceId(), newer.name(), newer.topic(), newer.labels(), sum, true, newer.idleMs());
    }
}
