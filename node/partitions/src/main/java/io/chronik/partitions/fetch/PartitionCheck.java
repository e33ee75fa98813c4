package io.chronik.partitions.fetch;

import io.chronik.api.request.ErrorMapping;
import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.segment.LogDamaged;
import io.chronik.metadata.ClusterImage;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.partitions.fetch.FetchTerms.Client;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import java.util.List;
import java.util.OptionalInt;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchResponse;
import org.jspecify.annotations.Nullable;

/// Decides from a replica's view what a consumer has to be told about a partition. It never touches the disk.
/// Stateless.
record PartitionCheck(PartitionLookup lookup, ReadReplicas replicas) {
    ClusterImage image() {
        return lookup.image();
    }

    /// Whether the racks of the nodes matter to this client.
    boolean mayRedirect(Client client) {
        return replicas.considers(client.rack());
    }

    /// Null if the partition has no records, no error and no new offsets. Subscribes it to its replica if needed.
    @Nullable
    FetchedPartition news(SessionPartition partition, ClusterImage image, FetchTerms terms) {
        PartitionView view = partition.view();
        if (view != null) return news(partition, view, terms.client());
        Errors unusable = partition.topic.resolve(image, terms.permissions());
        if (unusable != Errors.NONE) return rejected(partition, unusable);
        return switch (lookup.find(partition.topic.in(image), partition.target.partition())) {
            case PartitionLookup.Found.Missing(Errors error) -> rejected(partition, error);
            case PartitionLookup.Found.Local(Partition replica) ->
                news(partition, partition.subscribe(replica), terms.client());
        };
    }

    private @Nullable FetchedPartition news(SessionPartition partition, PartitionView view, Client client) {
        FetchTarget target = partition.target;
        PartitionData obstacle;
        try {
            obstacle = obstacle(target, view, client);
        } catch (NotLoaded oldEpoch) {
            return new FetchedPartition(partition, target, offsets(target, view, client), null)
                    .awaiting(oldEpoch.ready());
        } catch (LogDamaged oldEpoch) {
            obstacle = failed(target, ErrorMapping.of(oldEpoch));
        }
        if (obstacle != null) return new FetchedPartition(partition, target, obstacle, null);
        // The image is read after the view, because a mirror is withheld before it gets the doubtful records.
        if (image().links().withholds(partition.topic.resolvedId(), target.partition()) && !client.isDebugging())
            return new FetchedPartition(partition, target, failed(target, Errors.OFFSET_NOT_AVAILABLE), null);
        boolean hasRecords = target.fetchOffset() < client.limit(view);
        if (!hasRecords && partition.wasTold(view.highWatermark(), view.lastStableOffset(), view.startOffset()))
            return null;
        return new FetchedPartition(partition, target, offsets(target, view, client), hasRecords ? view : null);
    }

    /// The error, diverging epoch or preferred replica that keeps the consumer from reading here, if there is one.
    private @Nullable PartitionData obstacle(FetchTarget target, PartitionView view, Client client) {
        boolean serves = view.leading() || (client.knowsFollowers() && replicas.servesAsFollower(view));
        if (!serves) return failed(target, Errors.NOT_LEADER_OR_FOLLOWER);
        Errors stale = PartitionLookup.checkEpoch(target.currentLeaderEpoch(), view.leaderEpoch());
        if (stale != Errors.NONE) return failed(target, stale);
        // What a follower lacks may still exist on the leader, so the consumer must not reset its position.
        Errors beyondEnd = view.leading() ? Errors.OFFSET_OUT_OF_RANGE : Errors.OFFSET_NOT_AVAILABLE;
        if (target.lastFetchedEpoch() >= 0) {
            if (view.log().isEndUncertain(target.lastFetchedEpoch())) return failed(target, Errors.KAFKA_STORAGE_ERROR);
            EpochEnd shared = view.whole().endOf(target.lastFetchedEpoch());
            if (shared.equals(EpochEnd.UNDEFINED)) return failed(target, beyondEnd);
            if (shared.epoch() != target.lastFetchedEpoch() || shared.endOffset() < target.fetchOffset()) {
                return offsets(target, view, client)
                        .setDivergingEpoch(
                                new EpochEndOffset().setEpoch(shared.epoch()).setEndOffset(shared.endOffset()));
            }
        }
        if (view.leading() && client.knowsFollowers()) {
            OptionalInt nearer = replicas.preferred(client.rack(), view, target.partition());
            if (nearer.isPresent()) return offsets(target, view, client).setPreferredReadReplica(nearer.getAsInt());
        }
        if (target.fetchOffset() > view.log().endOffset()) return failed(target, beyondEnd);
        return target.fetchOffset() < view.startOffset() ? failed(target, Errors.OFFSET_OUT_OF_RANGE) : null;
    }

    private static PartitionData offsets(FetchTarget target, PartitionView view, Client client) {
        return offsets(target, view.highWatermark(), view.lastStableOffset(), view.startOffset(), client);
    }

    /// A partition without records.
    static PartitionData offsets(
            FetchTarget target, long highWatermark, long lastStableOffset, long logStartOffset, Client client) {
        return new PartitionData()
                .setPartitionIndex(target.partition())
                .setHighWatermark(highWatermark)
                .setLastStableOffset(lastStableOffset)
                .setLogStartOffset(logStartOffset)
                .setAbortedTransactions(client.readsCommitted() ? List.of() : null)
                .setRecords(MemoryRecords.EMPTY);
    }

    /// Kafka's list of aborted transactions is null when reading the replica fails, and empty when it is not tried.
    static PartitionData failed(FetchTarget target, Errors error) {
        return withError(target, error).setAbortedTransactions(null);
    }

    private static FetchedPartition rejected(SessionPartition partition, Errors error) {
        partition.unsubscribe();
        return new FetchedPartition(partition, partition.target, withError(partition.target, error), null);
    }

    private static PartitionData withError(FetchTarget target, Errors error) {
        return FetchResponse.partitionResponse(target.partition(), error).setRecords(MemoryRecords.EMPTY);
    }
}
