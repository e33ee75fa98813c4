package io.chronik.telemetry.inventory;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.client.ClientInfo;
import io.chronik.admin.client.ClientInfo.ErrorCount;
import io.chronik.admin.client.ClientInfo.PushedMetric;
import io.chronik.admin.client.ClientInfo.Reported;
import io.chronik.admin.client.ClientInfo.Role;
import io.chronik.metadata.TopicImage;
import io.chronik.telemetry.payload.DecodedPush;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// The topics, errors and pushed metrics of one client. It asks its inventory before it grows. Thread-safe;
/// only changes of the pushed metrics take its lock.
final class TrackedClient {
    private static final long TOPIC_BYTES = 300;
    private static final long ERROR_BYTES = 120;

    private record ErrorKind(ApiKeys api, Errors error) {}

    private record ErrorTotal(long count, long lastNs) {
        ErrorTotal plus(ErrorTotal later) {
            return new ErrorTotal(count + later.count, later.lastNs);
        }
    }

    private final ClientKey key;
    private final ClientInventory inventory;

    /// Keyed by the topic's name or id, whichever the requests have.
    private final Map<Role, ConcurrentHashMap<Object, TopicActivity>> topics = new EnumMap<>(Role.class);

    private final Map<ErrorKind, ErrorTotal> errors = new ConcurrentHashMap<>();
    private final Map<Uuid, PushedSeries> instances = new ConcurrentHashMap<>();
    private volatile long lastRequestNs;

    /// A client without room does not take the inventory's lock for each of its requests.
    private volatile long retryNs;

    TrackedClient(ClientKey key, ClientInventory inventory, long nowNs) {
        this.key = key;
        this.inventory = inventory;
        this.lastRequestNs = nowNs;
        this.retryNs = nowNs;
        for (Role role : Role.values()) topics.put(role, new ConcurrentHashMap<>());
    }

    ClientKey key() {
        return key;
    }

    /// Connections on several cores may share this object, so it is written only now and then.
    void onRequest(long nowNs) {
        if (nowNs - lastRequestNs > TimeUnit.MILLISECONDS.toNanos(100)) lastRequestNs = nowNs;
    }

    /// Adds the topic if it is new. Null if it does not exist, or if there is no room.
    @Nullable
    TopicActivity topic(Role role, Object nameOrId, long nowNs) {
        Map<Object, TopicActivity> ofRole = requireNonNull(topics.get(role));
        TopicActivity known = ofRole.get(nameOrId);
        if (known != null) return known;
        TopicImage topic = inventory.findTopic(nameOrId);
        if (topic == null) return null;
        TopicActivity added = new TopicActivity(topic.name(), role);
        if (!reserve(bytesOf(added), nowNs)) return null;
        TopicActivity earlier = ofRole.putIfAbsent(nameOrId, added);
        if (earlier == null) return added;
        inventory.release(this, bytesOf(added));
        return earlier;
    }

    /// Returns whether there were any.
    boolean removeDeletedTopics() {
        long freedBytes = 0;
        for (var ofRole : topics.values()) {
            for (var entry : ofRole.entrySet()) {
                if (inventory.findTopic(entry.getKey()) == null && ofRole.remove(entry.getKey(), entry.getValue()))
                    freedBytes += bytesOf(entry.getValue());
            }
        }
        if (freedBytes > 0) inventory.release(this, freedBytes);
        return freedBytes > 0;
    }

    private static long bytesOf(TopicActivity topic) {
        return TOPIC_BYTES + 2L * topic.topic().length();
    }

    void onErrors(ApiKeys api, Errors error, int count, long nowNs) {
        ErrorKind kind = new ErrorKind(api, error);
        ErrorTotal added = new ErrorTotal(count, nowNs);
        if (errors.computeIfPresent(kind, (_, total) -> total.plus(added)) != null) return;
        if (reserve(ERROR_BYTES, nowNs)) errors.merge(kind, added, ErrorTotal::plus);
    }

    private boolean reserve(long bytes, long nowNs) {
        if (nowNs - retryNs >= 0) {
            if (inventory.reserve(this, bytes, false, nowNs)) return true;
            if (removeDeletedTopics() && inventory.reserve(this, bytes, false, nowNs)) return true;
            retryNs = nowNs + TimeUnit.SECONDS.toNanos(1);
        }
        inventory.onDropped(Drop.ACTIVITY, 1, nowNs);
        return false;
    }

    synchronized void onPushed(Uuid instanceId, DecodedPush push, int intervalMs, long nowNs) {
        expire(nowNs);
        PushedSeries before = instances.getOrDefault(instanceId, PushedSeries.NONE);
        PushedSeries after =
                before.after(push.points(), intervalMs, nowNs, bytes -> makeRoom(instanceId, bytes, nowNs));
        if (after.points().isEmpty()) instances.remove(instanceId);
        else instances.put(instanceId, after);
        if (after.bytes() < before.bytes()) inventory.release(this, before.bytes() - after.bytes());
        inventory.onDropped(Drop.POINT, after.dropped(), nowNs);
        inventory.onDropped(Drop.UNSUPPORTED, push.skipped(), nowNs);
    }

    /// An application that is restarted has a new instance each time, which takes the place of a silent one.
    private boolean makeRoom(Uuid instanceId, long bytes, long nowNs) {
        if (inventory.reserve(this, bytes, true, nowNs)) return true;
        for (var other : instances.entrySet()) {
            if (!other.getKey().equals(instanceId) && other.getValue().isOverdue(nowNs))
                remove(other.getKey(), other.getValue());
        }
        return inventory.reserve(this, bytes, true, nowNs);
    }

    synchronized void expire(long nowNs) {
        instances.forEach((id, series) -> {
            if (series.isExpired(nowNs)) remove(id, series);
        });
    }

    private void remove(Uuid instanceId, PushedSeries series) {
        if (instances.remove(instanceId, series)) inventory.release(this, series.bytes());
    }

    /// The inventory has dropped this client, but its connections may still refer to it.
    void clear() {
        topics.values().forEach(Map::clear);
        errors.clear();
        instances.clear();
    }

    ClientInfo info(int nodeId, int connections, boolean withMetrics, long nowNs) {
        List<ErrorCount> errorCounts = errors.entrySet().stream()
                .map(entry -> new ErrorCount(
                        entry.getKey().api.name,
                        entry.getKey().error.name(),
                        entry.getValue().count,
                        msSince(entry.getValue().lastNs, nowNs)))
                .toList();
        Optional<Reported> reported =
                instances.values().stream().map(PushedSeries::summary).reduce(Reported::plus);
        List<PushedMetric> metrics = instances.entrySet().stream()
                .filter(_ -> withMetrics)
                .flatMap(instance -> instance.getValue().metrics(instance.getKey(), nowNs))
                .toList();
        return new ClientInfo(
                key.clientId(),
                key.user(),
                key.software(),
                key.version(),
                List.of(key.address()),
                List.of(nodeId),
                connections,
                msSince(lastRequestNs, nowNs),
                topics.values().stream()
                        .flatMap(ofRole -> ofRole.values().stream())
                        .map(TopicActivity::use)
                        .toList(),
                errorCounts,
                reported,
                metrics);
    }

    private static long msSince(long thenNs, long nowNs) {
        return TimeUnit.NANOSECONDS.toMillis(Math.max(0, nowNs - thenNs));
    }
}
