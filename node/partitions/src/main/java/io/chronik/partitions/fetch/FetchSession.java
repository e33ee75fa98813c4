package io.chronik.partitions.fetch;

import io.chronik.base.Lane;
import io.chronik.metadata.ClusterImage;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;
import org.jspecify.annotations.Nullable;

/// The partitions that a consumer reads, subscribed to their replicas from one fetch to the next
/// (`docs/design/requests.md`). With an id it is an incremental fetch session (KIP-227). Without one, it
/// belongs to a connection whose client sends only full requests.
///
/// Its requests can come from different connections and end on a disk reader, so the methods are synchronized. None
/// of them blocks.
final class FetchSession {
    /// Estimated heap, from the sizes of its objects and its two timers.
    private static final long SESSION_BYTES = 1_000;

    /// Longer than a fetch waits.
    private static final long CLEANUP_MS = 70_000;

    /// A request that has been applied. `requested` has the partitions of a full request, and is null otherwise.
    record Turn(long number, @Nullable List<SessionPartition> requested) {}

    private final int id;
    private final boolean usesTopicIds;
    private final PartitionCheck check;
    private final Lane timers;
    private final SessionChanges changes;
    private final SessionPartitions partitions;
    private int nextEpoch = FetchMetadata.nextEpoch(FetchMetadata.INITIAL_EPOCH);
    private int rackBytes;
    /// The partitions that are not pending have nothing to tell this client under this image.
    private FetchTerms.@Nullable Client client;

    private ClusterImage image = ClusterImage.EMPTY;
    private Lane.@Nullable Timer cleanup;
    private boolean usedSinceCleanup;
    private boolean closed;

    FetchSession(int id, boolean usesTopicIds, PartitionCheck check, Lane timers) {
        this.id = id;
        this.usesTopicIds = usesTopicIds;
        this.check = check;
        this.timers = timers;
        this.changes = new SessionChanges(timers);
        this.partitions = new SessionPartitions(usesTopicIds, changes);
    }

    /// The estimated heap of a session for a full request.
    static long bytesOf(FetchRequestData request) {
        return SESSION_BYTES + 2L * request.rackId().length() + SessionPartitions.bytesOf(request);
    }

    synchronized long bytes() {
        return SESSION_BYTES + rackBytes + partitions.bytes();
    }

    int id() {
        return id;
    }

    boolean usesTopicIds() {
        return usesTopicIds;
    }

    synchronized boolean isEmpty() {
        return partitions.isEmpty();
    }

    /// Applies a full request.
    synchronized Turn replace(FetchRequestData request) {
        return new Turn(begin(request), partitions.replace(request));
    }

    /// Returns NONE and expects the next epoch, or the error if an incremental request does not match this session.
    synchronized Errors accept(int epoch, boolean requestUsesTopicIds) {
        if (epoch != nextEpoch) return Errors.INVALID_FETCH_SESSION_EPOCH;
        if (requestUsesTopicIds != usesTopicIds) return Errors.FETCH_SESSION_TOPIC_ID_ERROR;
        nextEpoch = FetchMetadata.nextEpoch(nextEpoch);
        return Errors.NONE;
    }

    /// Applies an incremental request that was [accepted][#accept].
    synchronized Turn update(FetchRequestData request) {
        Turn turn = new Turn(begin(request), null);
        partitions.update(request);
        return turn;
    }

    private long begin(FetchRequestData request) {
        rackBytes = 2 * request.rackId().length();
        usedSinceCleanup = true;
        if (cleanup == null && !closed) cleanup = timers.after(CLEANUP_MS, this::cleanUp);
        return changes.nextTurn();
    }

    /// False once a later request has arrived or the session has ended.
    synchronized boolean isCurrent(Turn turn) {
        return !closed && changes.isCurrent(turn.number);
    }

    /// The partitions that have records, an error or new offsets, in read order and without their records.
    synchronized List<FetchedPartition> examine(Turn turn, FetchTerms terms) {
        if (!isCurrent(turn)) return new ArrayList<>();
        adopt(terms.client(), check.image());
        List<FetchedPartition> found = new ArrayList<>();
        partitions.examine(partition -> {
            FetchedPartition news = check.news(partition, image, terms);
            return news != null && found.add(news);
        });
        return found;
    }

    /// Replicas report their own changes, but not those of the ACLs, the topics or the racks.
    @SuppressWarnings("ReferenceEquality") // Images are large, and each change makes a new one.
    private void adopt(FetchTerms.Client newClient, ClusterImage newImage) {
        boolean sameImage = newImage == image;
        if (!newClient.equals(client) || (!sameImage && check.mayRedirect(newClient))) partitions.reset();
        else if (!sameImage) partitions.resetStaleTopics(newImage);
        client = newClient;
        image = newImage;
    }

    /// See [SessionChanges#await].
    void await(Turn turn, long untilMs, Runnable wakeup) {
        changes.await(turn.number, untilMs, wakeup);
    }

    /// Records `results` as sent, and returns the partitions of the response: all that a full request names, or those
    /// that tell the client something new.
    synchronized List<FetchedPartition> complete(Turn turn, List<FetchedPartition> results, FetchTerms terms) {
        List<FetchedPartition> news = new ArrayList<>(results.size());
        for (FetchedPartition result : results) {
            if (result.source().tell(result)) news.add(result);
            if (result.sizeBytes() > 0) partitions.moveToEnd(result.source());
        }
        if (turn.requested == null || !isCurrent(turn)) return news;
        List<FetchedPartition> all = new ArrayList<>(turn.requested.size());
        int next = 0;
        for (SessionPartition partition : turn.requested) {
            boolean examined =
                    next < results.size() && results.get(next).source().equals(partition);
            all.add(examined ? results.get(next++) : partition.unchanged(terms.client()));
        }
        return all;
    }

    synchronized void dropForgotten() {
        partitions.dropForgotten();
    }

    /// A session that its client has abandoned must cost the replicas nothing, and keep no closed ones alive.
    private synchronized void cleanUp() {
        partitions.dropForgotten();
        if (usedSinceCleanup && !closed) cleanup = timers.after(CLEANUP_MS, this::cleanUp);
        else unsubscribe();
        usedSinceCleanup = false;
    }

    private void unsubscribe() {
        if (cleanup != null) cleanup.cancel();
        cleanup = null;
        partitions.reset();
        client = null;
        image = ClusterImage.EMPTY;
    }

    /// A request that is waiting gets an empty response.
    synchronized void close() {
        closed = true;
        unsubscribe();
        changes.close();
    }
}
