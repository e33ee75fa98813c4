package io.chronik.server.fetch;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.OffsetOutOfRange;
import io.chronik.log.read.ReadResult;
import io.chronik.log.segment.LogDamaged;
import io.chronik.metadata.TopicImage;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.server.api.ErrorMapping;
import io.chronik.server.api.records.PartitionLookup;
import io.chronik.server.net.response.SliceRecords;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.Predicate;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.FetchRequest;
import org.apache.kafka.common.requests.FetchResponse;
import org.jspecify.annotations.Nullable;

/// Reads a fetch's partitions from the local replicas, up to the offset that the consumer may see. Stateless.
final class PartitionReader {
    private static final short FIRST_VERSION_WITH_FOLLOWERS = 11;
    private static final short FIRST_VERSION_BY_ID = 13;

    private final PartitionLookup lookup;
    private final ReadReplicas replicas;

    PartitionReader(PartitionLookup lookup, ReadReplicas replicas) {
        this.lookup = lookup;
        this.replicas = replicas;
    }

    /// The consumer. `rack` is empty if it sent none. `knowsFollowers` means that it can fetch from followers, and
    /// `byId` that it uses topic ids. `mayRead` selects the topics that it is authorized for; null means all.
    record Client(
            IsolationLevel isolation,
            String rack,
            boolean knowsFollowers,
            boolean byId,
            @Nullable Predicate<String> mayRead) {
        static Client of(FetchRequest fetch, @Nullable Predicate<String> mayRead) {
            return new Client(
                    fetch.isolationLevel(),
                    fetch.rackId(),
                    fetch.version() >= FIRST_VERSION_WITH_FOLLOWERS,
                    fetch.version() >= FIRST_VERSION_BY_ID,
                    mayRead);
        }

        /// The first offset that the consumer may not see.
        long limit(PartitionView view) {
            return isolation == IsolationLevel.READ_COMMITTED ? view.lastStableOffset() : view.highWatermark();
        }
    }

    /// Reads `targets` in order, up to `maxBytes` in total. The first batch is returned even if it is larger, so
    /// that a consumer can always make progress.
    List<FetchedPartition> readAll(Collection<FetchTarget> targets, int maxBytes, Client client) {
        List<FetchedPartition> results = new ArrayList<>(targets.size());
        int leftBytes = maxBytes;
        boolean anything = false;
        try {
            for (FetchTarget target : targets) {
                FetchedPartition result = read(target, leftBytes, !anything, client);
                results.add(result);
                leftBytes = Math.max(0, leftBytes - result.sizeBytes());
                anything |= result.sizeBytes() > 0;
            }
            return results;
        } catch (RuntimeException broken) {
            results.forEach(FetchedPartition::release);
            throw broken;
        }
    }

    /// Whether a size limit or the end of a segment left records unread. Waiting would then not enlarge the
    /// response.
    boolean leftAny(Collection<FetchedPartition> results, Client client) {
        for (FetchedPartition result : results) {
            PartitionView seen = result.seen();
            if (seen != null && left(result.target(), seen.log(), client.limit(seen), result.sizeBytes())) return true;
        }
        return false;
    }

    /// Whether the `readBytes` from the fetch offset do not include the last batch below `limitOffset`. They
    /// include it exactly if the same read without that batch is shorter. Unreadable data counts as left, so that
    /// the next fetch reports the error.
    private static boolean left(FetchTarget target, LogView log, long limitOffset, int readBytes) {
        if (target.fetchOffset() >= limitOffset || readBytes == 0) return target.fetchOffset() < limitOffset;
        try (LogSlice last = log.read(limitOffset - 1, limitOffset, 0, true)) {
            if (last.baseOffset() <= target.fetchOffset()) return false;
            try (LogSlice others = log.read(target.fetchOffset(), last.baseOffset(), readBytes, true)) {
                return others.sizeBytes() == readBytes;
            }
        } catch (OffsetOutOfRange | LogDamaged | LogFailure unreadable) {
            return true;
        }
    }

    private FetchedPartition read(FetchTarget target, int leftBytes, boolean atLeastOne, Client client) {
        Errors denial = client.mayRead() == null ? Errors.NONE : authorize(target, client.byId(), client.mayRead());
        if (denial != Errors.NONE)
            return new FetchedPartition(target, target.topic(), rejected(target, denial), null, null);
        PartitionLookup.Found found = client.byId()
                ? lookup.find(target.topicId(), target.partition())
                : lookup.find(target.topic(), target.topicId(), target.partition());
        return switch (found) {
            case PartitionLookup.Found.Missing(Errors error) ->
                new FetchedPartition(target, target.topic(), rejected(target, error), null, null);
            case PartitionLookup.Found.Local(Partition replica) -> {
                PartitionView view = replica.view();
                PartitionData data = read(target, view, leftBytes, atLeastOne, client);
                yield new FetchedPartition(target, replica.id().topic(), data, replica, view);
            }
        };
    }

    /// An unknown id is rejected here: a second lookup could find a new topic that nobody has authorized.
    private Errors authorize(FetchTarget target, boolean byId, Predicate<String> mayRead) {
        String name = byId
                ? lookup.image().topic(target.topicId()).map(TopicImage::name).orElse(null)
                : target.topic();
        if (name == null) return Errors.UNKNOWN_TOPIC_ID;
        return mayRead.test(name) ? Errors.NONE : Errors.TOPIC_AUTHORIZATION_FAILED;
    }

    private PartitionData read(
            FetchTarget target, PartitionView view, int leftBytes, boolean atLeastOne, Client client) {
        boolean serves = view.leading() || (client.knowsFollowers() && replicas.servesAsFollower(view));
        if (!serves) return failed(target, Errors.NOT_LEADER_OR_FOLLOWER);
        Errors stale = PartitionLookup.checkEpoch(target.currentLeaderEpoch(), view.leaderEpoch());
        if (stale != Errors.NONE) return failed(target, stale);
        LogView log = view.log();
        PartitionData data = new PartitionData()
                .setPartitionIndex(target.partition())
                .setHighWatermark(view.highWatermark())
                .setLastStableOffset(view.lastStableOffset())
                .setLogStartOffset(log.startOffset())
                .setAbortedTransactions(client.isolation() == IsolationLevel.READ_COMMITTED ? List.of() : null)
                .setPreferredReadReplica(FetchResponse.INVALID_PREFERRED_REPLICA_ID)
                .setRecords(MemoryRecords.EMPTY);
        if (target.lastFetchedEpoch() >= 0) {
            EpochEnd shared = log.endOf(target.lastFetchedEpoch());
            // The end of that epoch is unknown here. On the leader that is final, but a follower may just be
            // behind.
            if (shared.equals(EpochEnd.UNDEFINED))
                return failed(target, view.leading() ? Errors.OFFSET_OUT_OF_RANGE : Errors.OFFSET_NOT_AVAILABLE);
            if (shared.epoch() != target.lastFetchedEpoch() || shared.endOffset() < target.fetchOffset()) {
                return data.setDivergingEpoch(
                        new EpochEndOffset().setEpoch(shared.epoch()).setEndOffset(shared.endOffset()));
            }
        }
        if (view.leading() && client.knowsFollowers()) {
            OptionalInt nearer = replicas.preferred(client.rack(), view, target.partition());
            if (nearer.isPresent()) return data.setPreferredReadReplica(nearer.getAsInt());
        }
        // The offset may still exist on the leader, so the consumer must not reset its position.
        if (!view.leading() && target.fetchOffset() > log.endOffset()) {
            return failed(target, Errors.OFFSET_NOT_AVAILABLE);
        }
        return addRecords(data, target, view, Math.min(leftBytes, target.maxBytes()), atLeastOne, client);
    }

    /// Returns `data` with the records that the consumer may read, or an error response.
    private static PartitionData addRecords(
            PartitionData data,
            FetchTarget target,
            PartitionView view,
            int maxBytes,
            boolean atLeastOne,
            Client client) {
        LogView log = view.log();
        long offset = target.fetchOffset();
        long limit = client.limit(view);
        boolean wanted = offset < limit && (maxBytes > 0 || atLeastOne);
        if (!wanted && offset >= log.startOffset() && offset <= log.endOffset()) return data;
        try {
            return switch (log.tryRead(offset, limit, Math.max(0, maxBytes), atLeastOne)) {
                case LogSlice slice -> {
                    data.setRecords(SliceRecords.orEmpty(slice));
                    if (client.isolation() == IsolationLevel.READ_COMMITTED && slice.sizeBytes() > 0) {
                        data.setAbortedTransactions(aborted(log, offset, limit));
                    }
                    yield data;
                }
                case ReadResult.OutOfRange _ -> failed(target, Errors.OFFSET_OUT_OF_RANGE);
            };
        } catch (LogDamaged | LogFailure failure) {
            if (data.records() instanceof SliceRecords(var slice)) slice.close();
            return failed(target, ErrorMapping.of(failure));
        }
    }

    /// Covers everything up to the readable limit, which can include records that did not fit into this response.
    private static List<FetchResponseData.AbortedTransaction> aborted(LogView log, long fromOffset, long toOffset) {
        return log.aborted(fromOffset, toOffset).stream()
                .map(one -> new FetchResponseData.AbortedTransaction()
                        .setProducerId(one.producerId())
                        .setFirstOffset(one.firstOffset()))
                .toList();
    }

    /// Kafka's list of aborted transactions is null when reading the replica fails, and empty when it is not tried.
    private static PartitionData failed(FetchTarget target, Errors error) {
        return rejected(target, error).setAbortedTransactions(null);
    }

    private static PartitionData rejected(FetchTarget target, Errors error) {
        return FetchResponse.partitionResponse(target.partition(), error).setRecords(MemoryRecords.EMPTY);
    }
}
