package io.chronik.queues.session;

import io.chronik.base.Lane;
import io.chronik.base.MemoryPool;
import io.chronik.net.ClientConnection;
import io.chronik.net.ClientRequest;
import io.chronik.queues.runtime.Alarm;
import io.chronik.queues.runtime.CurrentConfig;
import io.chronik.queues.runtime.PartitionId;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import org.apache.kafka.common.requests.ShareRequestMetadata;
import org.jspecify.annotations.Nullable;

/// The session of one member of a share group on this node. It belongs to the lane of its group.
final class ShareSession {
    private static final int SESSION_BYTES = 1_500;
    private static final int PARTITION_BYTES = 200;

    record Key(String groupId, String memberId) {}

    final Key key;
    final ClientConnection connection;

    private final CurrentConfig config;
    private final MemoryPool memory;
    private final Alarm timeout;
    /// The partitions in the order in which they are read. One that has delivered goes to the end.
    private final Map<PartitionId, FetchedShare> partitions = new LinkedHashMap<>();

    private int nextEpoch = ShareRequestMetadata.nextEpoch(ShareRequestMetadata.INITIAL_EPOCH);
    private ClientConnection.CloseEvent closeEvent = () -> {};
    private @Nullable WaitingShareFetch fetch;
    private @Nullable ClientRequest lastDelivery;
    private long countedBytes;

    ShareSession(Key key, ClientConnection connection, CurrentConfig config, MemoryPool memory, Lane lane) {
        this.key = key;
        this.connection = connection;
        this.config = config;
        this.memory = memory;
        this.timeout = new Alarm(lane, this::onTimeout);
    }

    static long bytesOf(Key key, int partitionCount) {
        return SESSION_BYTES + 2L * key.groupId.length() + (long) partitionCount * PARTITION_BYTES;
    }

    /// Runs `event`, on any thread, if the connection closes before the session.
    void onDisconnect(Runnable event) {
        closeEvent = connection.onClose(event);
    }

    int nextEpoch() {
        return nextEpoch;
    }

    void advanceEpoch() {
        nextEpoch = ShareRequestMetadata.nextEpoch(nextEpoch);
    }

    int lockDurationMs() {
        return (int) Math.min(Integer.MAX_VALUE, config.get().settings().lockDurationMs());
    }

    /// How much more memory the session would take after [#update].
    long growthBytes(ShareFetchTerms terms) {
        long added = 0;
        for (PartitionId id : terms.added()) if (!partitions.containsKey(id)) added++;
        return added * PARTITION_BYTES;
    }

    void update(ShareFetchTerms terms) {
        for (PartitionId id : terms.added()) partitions.computeIfAbsent(id, FetchedShare::new);
        terms.forgotten().forEach(partitions::remove);
        count(bytesOf(key, partitions.size()));
    }

    Collection<FetchedShare> partitions() {
        return partitions.values();
    }

    void onDelivered(FetchedShare partition, ClientRequest request) {
        if (partitions.remove(partition.id, partition)) partitions.put(partition.id, partition);
        lastDelivery = request;
    }

    /// Whether the consumer had its chance to process the records that it holds. Meaningful once the connection has
    /// closed.
    boolean isToBlame() {
        return connection.closedByPeer() && (lastDelivery == null || lastDelivery.isSent());
    }

    void begin(WaitingShareFetch next) {
        fetch = next;
    }

    /// A session has one fetch at a time. The member's next request, or the end of the session, ends it.
    void interruptFetch() {
        if (fetch != null) fetch.interrupt();
        fetch = null;
    }

    void wakeFetchWithin(long delayMs) {
        timeout.ringWithin(delayMs);
    }

    private void onTimeout() {
        if (fetch != null) fetch.onChange();
    }

    void close() {
        interruptFetch();
        timeout.cancel();
        closeEvent.cancel();
        count(0);
    }

    private void count(long bytes) {
        memory.add(bytes - countedBytes);
        countedBytes = bytes;
    }
}
