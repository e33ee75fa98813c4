package io.chronik.telemetry.inventory;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.client.ClientInfo;
import io.chronik.admin.client.ClientListing;
import io.chronik.admin.client.ClientQuery;
import io.chronik.base.MemoryPool;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// The clients of one node, and the memory that they take. A client stays for 15 minutes after its last connection
/// has closed.
///
/// At the limit, room is made at the expense of the origin, a user at an address, that takes the most. So a program
/// that invents client ids, topics or metrics cannot displace the connected clients of others. Thread-safe; the
/// lock is taken only when something is added or listed.
public final class ClientInventory {
    static final long RETENTION_NS = TimeUnit.MINUTES.toNanos(15);
    static final int MAX_CLIENTS = 20_000;

    /// No client takes more than this part of the limit, or more than [#MAX_CLIENT_BYTES].
    private static final int CLIENT_SHARE = 16;

    private static final long MAX_CLIENT_BYTES = 2 << 20;
    private static final long CLIENT_BYTES = 1_200;

    /// The clients, topics, errors and metrics in one response.
    private static final int MAX_LISTED_ITEMS = 30_000;

    private static final class Origin {
        final String name;
        final SequencedSet<TrackedClient> connected = new LinkedHashSet<>();
        /// The clients that are gone, in the order in which they left.
        final SequencedSet<TrackedClient> gone = new LinkedHashSet<>();
        long bytes;

        Origin(String name) {
            this.name = name;
        }
    }

    private static final class Entry {
        final TrackedClient client;
        final Origin origin;
        int connections;
        long goneNs;
        long bytes;

        Entry(TrackedClient client, Origin origin) {
            this.client = client;
            this.origin = origin;
        }
    }

    private final int nodeId;
    private final MemoryPool memory;
    private final Supplier<ClusterImage> image;
    private final Map<ClientKey, Entry> entries = new HashMap<>();
    private final Map<String, Origin> origins = new HashMap<>();
    private final TreeSet<Origin> bySize = new TreeSet<>(
            Comparator.<Origin>comparingLong(origin -> origin.bytes).thenComparing(origin -> origin.name));
    private final Map<Drop, LongAdder> drops = new EnumMap<>(Drop.class);
    private volatile @Nullable Long lastDropNs;

    public ClientInventory(int nodeId, MemoryPool memory, Supplier<ClusterImage> image) {
        this.nodeId = nodeId;
        this.memory = memory;
        this.image = image;
        for (Drop kind : Drop.values()) drops.put(kind, new LongAdder());
    }

    @Nullable
    TopicImage findTopic(Object nameOrId) {
        return nameOrId instanceof Uuid id
                ? image.get().topicsById().get(id)
                : image.get().topicsByName().get((String) nameOrId);
    }

    /// Null if there is no room for the client.
    synchronized @Nullable TrackedClient onConnected(ClientKey key, long nowNs) {
        Entry entry = entries.get(key);
        if (entry == null) entry = add(key, nowNs);
        if (entry == null) {
            onDropped(Drop.CLIENT, 1, nowNs);
            return null;
        }
        entry.connections++;
        entry.origin.gone.remove(entry.client);
        entry.origin.connected.add(entry.client);
        return entry.client;
    }

    private @Nullable Entry add(ClientKey key, long nowNs) {
        long bytes = CLIENT_BYTES + 2 * key.chars();
        while (entries.size() >= MAX_CLIENTS || !memory.fits(bytes)) {
            if (!evictFor(key, bytes, nowNs)) return null;
        }
        Entry entry =
                new Entry(new TrackedClient(key, this, nowNs), origins.computeIfAbsent(key.origin(), Origin::new));
        entries.put(key, entry);
        charge(entry, bytes);
        return entry;
    }

    synchronized void onDisconnected(TrackedClient client, long nowNs) {
        Entry entry = entryOf(client);
        if (entry == null || --entry.connections > 0) return;
        entry.goneNs = nowNs;
        entry.origin.connected.remove(client);
        entry.origin.gone.add(client);
    }

    /// Lets `client` grow by `bytes`, if there is room. Pushed metrics leave a quarter of the limit to the rest.
    synchronized boolean reserve(TrackedClient client, long bytes, boolean forMetrics, long nowNs) {
        long limitBytes = memory.limit().bytes();
        long allowedBytes = Math.min(MAX_CLIENT_BYTES, limitBytes / CLIENT_SHARE);
        Entry entry = entryOf(client);
        if (entry == null || entry.bytes + bytes > (forMetrics ? allowedBytes / 4 * 3 : allowedBytes)) return false;
        while (!memory.fits(bytes + (forMetrics ? limitBytes / 4 : 0))) {
            if (!evictFor(client.key(), bytes, nowNs) || entryOf(client) == null) return false;
        }
        charge(entry, bytes);
        return true;
    }

    synchronized void release(TrackedClient client, long bytes) {
        Entry entry = entryOf(client);
        if (entry != null) charge(entry, -bytes);
    }

    /// Removes one client of the largest origin. One that is connected must give way only to a much smaller origin.
    private boolean evictFor(ClientKey key, long bytes, long nowNs) {
        if (bySize.isEmpty()) return false;
        Origin largest = bySize.last();
        Origin own = origins.get(key.origin());
        if (!largest.gone.isEmpty()) {
            remove(largest.gone.getFirst());
        } else if (own != null && !own.gone.isEmpty()) {
            remove(own.gone.getFirst());
        } else if (2 * ((own == null ? 0 : own.bytes) + bytes) < largest.bytes) {
            remove(largest.connected.getLast());
            onDropped(Drop.CLIENT, 1, nowNs);
        } else {
            return removeOneGone();
        }
        return true;
    }

    private boolean removeOneGone() {
        for (Origin origin : bySize.reversed()) {
            if (origin.gone.isEmpty()) continue;
            remove(origin.gone.getFirst());
            return true;
        }
        return false;
    }

    private void remove(TrackedClient client) {
        Entry entry = requireNonNull(entries.remove(client.key()));
        charge(entry, -entry.bytes);
        entry.origin.connected.remove(client);
        entry.origin.gone.remove(client);
        client.clear();
        if (entry.origin.connected.isEmpty() && entry.origin.gone.isEmpty()) {
            bySize.remove(entry.origin);
            origins.remove(entry.origin.name);
        }
    }

    private void charge(Entry entry, long bytes) {
        bySize.remove(entry.origin);
        entry.origin.bytes += bytes;
        bySize.add(entry.origin);
        entry.bytes += bytes;
        memory.add(bytes);
    }

    /// Null once `client` has been removed, even if another has its key.
    private @Nullable Entry entryOf(TrackedClient client) {
        Entry entry = entries.get(client.key());
        return entry != null && entry.client.equals(client) ? entry : null;
    }

    void onDropped(Drop kind, long count, long nowNs) {
        if (count == 0) return;
        requireNonNull(drops.get(kind)).add(count);
        if (kind != Drop.UNSUPPORTED) lastDropNs = nowNs;
    }

    public long dropCount(Drop kind) {
        return requireNonNull(drops.get(kind)).sum();
    }

    /// The clients that `query` asks for, one for each address, in no order. Visits all, so not for an event loop.
    public ClientListing list(ClientQuery query, long nowNs) {
        List<ClientInfo> found = new ArrayList<>();
        int items = 0;
        boolean isTruncated = false;
        for (Listed listed : current(nowNs)) {
            if (!matches(query, listed.client.key())) continue;
            ClientInfo info = listed.info(query.clientId().isPresent(), nowNs);
            if (query.topic().isPresent() && !uses(info, query.topic().get())) continue;
            items += 1
                    + info.topics().size()
                    + info.errors().size()
                    + info.metrics().size();
            isTruncated = items > MAX_LISTED_ITEMS;
            if (isTruncated) break;
            found.add(info);
        }
        Long dropNs = lastDropNs;
        return new ClientListing(found, List.of(), isTruncated, dropNs != null && nowNs - dropNs < RETENTION_NS);
    }

    /// All clients with their metrics, built one at a time.
    public Stream<ClientInfo> all(long nowNs) {
        return current(nowNs).stream().map(listed -> listed.info(true, nowNs));
    }

    private record Listed(TrackedClient client, int nodeId, int connections) {
        ClientInfo info(boolean withMetrics, long nowNs) {
            return client.info(nodeId, connections, withMetrics, nowNs);
        }
    }

    /// Removes what has expired, and returns the rest, connected clients first.
    private List<Listed> current(long nowNs) {
        List<Listed> current = new ArrayList<>();
        synchronized (this) {
            for (Entry entry : List.copyOf(entries.values())) {
                if (entry.connections == 0 && nowNs - entry.goneNs > RETENTION_NS) remove(entry.client);
                else current.add(new Listed(entry.client, nodeId, entry.connections));
            }
        }
        for (Listed listed : current) {
            listed.client.expire(nowNs);
            listed.client.removeDeletedTopics();
        }
        current.sort(Comparator.comparing(listed -> listed.connections == 0));
        return current;
    }

    private static boolean matches(ClientQuery query, ClientKey key) {
        if (!query.clientId().map(ClientKey::shortened).orElse(key.clientId()).equals(key.clientId())) return false;
        String filter = query.filter().orElse("").toLowerCase(Locale.ROOT);
        return Stream.of(key.clientId(), key.software(), key.version(), key.user(), key.address())
                .anyMatch(text -> text.toLowerCase(Locale.ROOT).contains(filter));
    }

    private static boolean uses(ClientInfo client, String topic) {
        return client.topics().stream().anyMatch(use -> use.topic().equals(topic));
    }
}
