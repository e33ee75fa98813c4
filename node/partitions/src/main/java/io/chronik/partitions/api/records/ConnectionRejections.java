package io.chronik.partitions.api.records;

import io.chronik.log.batch.BatchHeader;
import io.chronik.net.ClientConnection;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/// The batch that each connection had rejected last, by producer and partition. Only the connection tells that a
/// batch was in flight directly behind a rejected one: the partition may not have been open then, and cannot tell a
/// late request of an abandoned connection from a current one. Thread-safe.
final class ConnectionRejections {
    /// Each time that this many were added, those from before the previous time are dropped.
    private static final int GENERATION = 10_000;
    private static final int MAX_TOPIC_CHARS = 249;

    /// The topic is as the request names it.
    record Key(String topic, Uuid topicId, int partition, long producerId) {}

    /// `header` is a copy of the batch's.
    record Rejection(ByteBuffer header, Errors error, long number) {}

    private final Map<Long, Map<Key, Rejection>> byConnection = new ConcurrentHashMap<>();
    private final AtomicLong added = new AtomicLong();

    /// `batch` has a whole header at its position.
    void add(ClientConnection connection, Key key, ByteBuffer batch, Errors error) {
        if (key.topic.length() > MAX_TOPIC_CHARS) return;
        ByteBuffer header = ByteBuffer.allocate(BatchHeader.SIZE).put(0, batch, batch.position(), BatchHeader.SIZE);
        long number = added.incrementAndGet();
        of(connection).put(key, new Rejection(header, error, number));
        if (number % GENERATION != 0) return;
        byConnection.values().forEach(all -> all.values().removeIf(each -> each.number <= number - GENERATION));
    }

    private Map<Key, Rejection> of(ClientConnection connection) {
        long id = connection.id();
        Map<Key, Rejection> fresh = new ConcurrentHashMap<>();
        Map<Key, Rejection> known = byConnection.putIfAbsent(id, fresh);
        if (known != null) return known;
        var _ = connection.onClose(() -> byConnection.remove(id));
        return fresh;
    }

    /// Cheap enough for every batch.
    boolean hasAny(ClientConnection connection) {
        if (byConnection.isEmpty()) return false;
        Map<Key, Rejection> all = byConnection.get(connection.id());
        return all != null && !all.isEmpty();
    }

    /// The rejection of the batch directly before `batch`, if there is one. It is forgotten once the producer has
    /// reached the rejected batch again, or has gone past it.
    @Nullable
    Rejection takeBefore(ClientConnection connection, Key key, ByteBuffer batch) {
        Map<Key, Rejection> all = byConnection.get(connection.id());
        Rejection known = all == null ? null : all.get(key);
        if (all == null || known == null) return null;
        int sequence = BatchHeader.baseSequence(batch, batch.position());
        boolean sameEpoch =
                BatchHeader.producerEpoch(batch, batch.position()) == BatchHeader.producerEpoch(known.header, 0);
        if (sameEpoch && BatchHeader.precedes(sequence, BatchHeader.baseSequence(known.header, 0))) return null;
        all.remove(key, known);
        int next = BatchHeader.sequenceAfter(BatchHeader.lastSequence(known.header, 0), 1);
        return sameEpoch && sequence == next ? known : null;
    }
}
