package io.chronik.simulator.tiers;

import static io.chronik.simulator.oracle.Oracle.check;
import static java.util.Objects.requireNonNull;

import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.segment.LogDamaged;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.Partition;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Milestone;
import io.chronik.simulator.Replica;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.record.internal.RecordBatch;

/// Checks the store, the committed remote logs and the replicas against each partition's [Twin].
///
/// - S1: a fetch is pending, fails, or returns the twin's batches, and with `read_committed` hides exactly the aborted
///   ones. It is out of range only below the log start offset. See [Answers].
/// - S2: an offset lookup is pending, fails, or has the twin's answer.
/// - S3: only retention, DeleteRecords and switching tiering off raise the log start offset, and it never goes back.
/// - S4: a replica deletes only records that are in the committed copy, or that may be gone by S3.
/// - S5: every object that a committed copy needs is in the store, and none is overwritten.
/// - S6: only the current leader commits, and the copy is a part of the twin. Only a cut of the backup takes it
///   beyond the last stable offset, and only while it is not served.
/// - S7: a retried batch is written once. See [RetryingProducer].
/// - S8: after recovery everything is uploaded and readable, and the store has no garbage.
final class TierOracle implements SimulatedBucket.Listener {
    private static final int MAX_BYTES_AT_END = 1 << 20;

    private final Cluster cluster;
    private final SimulatedBucket bucket;
    private final Set<Situation> situations;
    private final List<OfPartition> partitions = new ArrayList<>();
    /// By key: the node that has written the object.
    private final Map<String, Integer> writers = new HashMap<>();

    private ClusterImage before = ClusterImage.EMPTY;
    private Optional<StoreUser> backup = Optional.empty();

    private static final class OfPartition {
        final int index;
        final PartitionModel model;
        /// By the version of a served remote log: its start offset, which later versions must keep.
        final NavigableMap<Long, Long> startOffsets = new TreeMap<>(Map.of(0L, 0L));
        /// By node.
        final Map<Integer, Seen> replicas = new TreeMap<>();
        /// By producer id.
        final Map<Long, LastBatch> producers = new TreeMap<>();

        boolean wasSwitchedOff;
        boolean wasServed;

        OfPartition(int index, PartitionModel model) {
            this.index = index;
            this.model = model;
        }
    }

    private record LastBatch(long baseOffset, int lastSequence) {}

    private record Seen(Partition partition, PartitionView view) {}

    TierOracle(Cluster cluster, SimulatedBucket bucket, List<PartitionModel> models, Set<Situation> situations) {
        this.cluster = cluster;
        this.bucket = bucket;
        this.situations = situations;
        for (PartitionModel model : models) partitions.add(new OfPartition(partitions.size(), model));
    }

    void share(StoreUser user) {
        backup = Optional.of(user);
    }

    Optional<StoreUser> backup() {
        return backup;
    }

    private long releasedEndOffset(OfPartition partition) {
        return partition.model.releasedEndOffset(cluster.time().nowMs());
    }

    // ---- The store ----

    @Override
    public void onPut(int node, String key, byte[] bytes) {
        backup.ifPresent(user -> user.onPut(key, bytes));
        if (!key.startsWith(ObjectKey.PREFIX)) return;
        byte[] stored = bucket.objects().get(key);
        check(stored == null || Arrays.equals(stored, bytes), "S5: node %d overwrites %s", node, key);
        writers.put(key, node);
        for (OfPartition partition : partitions) {
            TopicIdPartition id = cluster.topics().id(partition.index);
            boolean leads = cluster.state(partition.index).leader() == node;
            if (!leads && key.startsWith(ObjectKey.directory(id.topicId(), id.partition()))) {
                situations.add(Situation.DEPOSED_UPLOAD);
            }
        }
    }

    @Override
    public void onDelete(String key) {
        backup.ifPresent(user -> user.onDelete(key));
        for (OfPartition partition : partitions) {
            StoredCopy copy = partition.model.copy();
            check(!copy.keys().contains(key), "S5: %s is deleted, and %s needs it", key, copy.log());
        }
        if (key.startsWith(ObjectKey.PREFIX)) situations.add(Situation.GARBAGE_COLLECTED);
    }

    // ---- The metadata ----

    void onCommitted(ClusterImage image) {
        for (OfPartition partition : partitions) {
            TopicIdPartition id = cluster.topics().id(partition.index);
            boolean wasUnclean = partition.model.isUnclean();
            partition.model.onAssigned(cluster.topics().partition(image, partition.index));
            partition.wasSwitchedOff |= !TierOperator.isEnabled(image, id.topic());
            RemoteLog log = image.tiers().remoteLog(id.topicId(), id.partition());
            StoredCopy previous = partition.model.copy();
            // Tiering was on again so briefly that only followers have acted on it.
            boolean isSwitchedOff = TierOperator.isEnabled(before, id.topic())
                    && !TierOperator.isEnabled(image, id.topic())
                    && cluster.topics().exists(image, partition.index);
            if (isSwitchedOff && log.mode() == RemoteLog.Mode.RESTORED) partition.model.release(log.endOffset());
            // Without a served copy, an unclean leader has its own log start offset, as in an untiered log.
            if (!wasUnclean && partition.model.isUnclean() && !log.mode().isServed())
                partition.startOffsets.put(log.version(), 0L);
            if (log.equals(previous.log())) continue;
            check(log.version() > previous.log().version(), "S6: %s replaces %s", log, previous.log());
            StoredCopy copy = StoredCopy.of(log, bucket.objects());
            checkWriter(partition, previous, copy, image);
            checkContent(partition, previous, copy);
            checkStart(partition, previous.log(), log);
            partition.model.add(copy);
        }
        before = image;
    }

    private void checkWriter(OfPartition partition, StoredCopy previous, StoredCopy copy, ClusterImage after) {
        String key = copy.log().manifest().map(ObjectAddress::key).orElse(null);
        if (key == null || previous.keys().contains(key)) return;
        int epoch = ObjectKey.parse(key).orElseThrow().leaderEpoch();
        check(
                Stream.of(before, after)
                        .map(image -> cluster.topics().partition(image, partition.index))
                        .anyMatch(state ->
                                state.leaderEpoch() == epoch && Objects.equals(writers.get(key), state.leader())),
                "S6: node %d commits %s, and the partition is %s",
                writers.get(key),
                key,
                cluster.topics().partition(after, partition.index));
        if (copy.keys().stream().anyMatch(each -> each.endsWith(".page"))) situations.add(Situation.MANIFEST_PAGE);
    }

    private void checkContent(OfPartition partition, StoredCopy previous, StoredCopy copy) {
        RemoteLog log = copy.log();
        Twin twin = partition.model.twin();
        check(log.endOffset() <= twin.endOffset(), "S6: %s ends above what is committed", log);
        long offset = log.startOffset();
        long sizeBytes = 0;
        for (RemoteSegment segment : copy.segments()) {
            if (segment.baseOffset() > offset) checkReleased(partition, segment.baseOffset(), "S4: a gap in", log);
            if (partition.model.isUnclean() || !previous.segments().contains(segment))
                checkBytes(partition.model, segment);
            if (previous.log().mode().isServed()
                    && segment.baseOffset() < previous.log().endOffset()
                    && segment.baseOffset() > log.startOffset()
                    && segment.endOffset() > previous.log().endOffset()) situations.add(Situation.SEGMENTS_MERGED);
            offset = segment.endOffset();
            sizeBytes += segment.dataBytes();
        }
        if (log.isEmpty()) return;
        check(
                offset == log.endOffset()
                        && sizeBytes <= log.sizeBytes()
                        && log.lastEpoch() == twin.epochAt(offset - 1),
                "S6: %s does not match its segments, %s",
                log,
                copy.segments());
        checkTransactions(partition, log, log.endOffset() > previous.log().endOffset());
        if (log.mode() == RemoteLog.Mode.BACKUP) situations.add(Situation.BACKUP_COPY);
    }

    private void checkBytes(PartitionModel model, RemoteSegment segment) {
        ByteBuffer stored =
                ByteBuffer.wrap(requireNonNull(bucket.objects().get(segment.key())), 0, segment.dataBytes());
        if (segment.baseOffset() < model.compactedOffset()) {
            var _ = model.compareCompacted(
                    stored.slice(), segment.baseOffset(), segment.endOffset(), _ -> true, segment);
            if (model.copy().log().mode().isServed()) cluster.reached().add(Milestone.TIERED_AFTER_COMPACTION);
            return;
        }
        ByteBuffer expected = ByteBuffer.allocate(segment.dataBytes());
        for (Twin.Entry entry : model.twin().from(segment.baseOffset())) {
            if (entry.baseOffset() >= segment.endOffset()) break;
            check(entry.bytes().remaining() <= expected.remaining(), "S6: %s lacks %s", segment, entry);
            expected.put(entry.bytes().duplicate());
        }

        check(stored.equals(expected.flip()), "S6: %s differs from the twin", segment);
    }

    /// A restore aborts the transactions in `open`, so the list must be exact where the records are still needed.
    private void checkTransactions(OfPartition partition, RemoteLog log, boolean hasGrown) {
        List<Twin.Transaction> open = partition.model.twin().openAt(log.endOffset());
        for (RemoteLog.OpenTransaction listed : log.open()) {
            check(
                    open.stream().anyMatch(each -> each.producerId == listed.producerId()),
                    "S6: %s lists a transaction that is not open",
                    log);
        }
        for (Twin.Transaction each : open) {
            if (each.firstOffset < releasedEndOffset(partition) || partition.model.mayBeCompacted(each.firstOffset))
                continue;
            // An unclean election can take the marker away later.
            boolean mayBeCut = backup.isPresent() && !log.mode().isServed();
            check(
                    mayBeCut || !hasGrown || each.markerOffset != Twin.OPEN,
                    "S6: %s ends above the last stable offset",
                    log);
            check(
                    log.open().stream()
                            .anyMatch(listed ->
                                    listed.producerId() == each.producerId && listed.firstOffset() == each.firstOffset),
                    "S6: %s lacks the open transaction at %d",
                    log,
                    each.firstOffset);
        }
    }

    private void checkStart(OfPartition partition, RemoteLog previous, RemoteLog log) {
        boolean wasServed = previous.mode().isServed();
        if (previous.mode() == RemoteLog.Mode.TIERED && log.mode() != RemoteLog.Mode.TIERED) {
            check(partition.wasSwitchedOff, "S3: tiering is on, and %s replaces %s", log, previous);
            partition.model.release(Math.min(previous.endOffset(), log.startOffset()));
        }
        checkReleased(partition, log.startOffset(), "S3: the start of", log);
        if (!log.mode().isServed()) return;
        long floor = partition.startOffsets.lastEntry().getValue();
        check(log.startOffset() >= floor, "S3: the log started at %d before %s", floor, log);
        if (wasServed) check(log.endOffset() >= previous.endOffset(), "S4: %s is shorter than %s", log, previous);
        partition.startOffsets.put(log.version(), log.startOffset());
        if (wasServed && log.startOffset() > partition.model.requestedEndOffset()) situations.add(Situation.EXPIRED);
        if (wasServed) return;
        if (partition.wasServed) situations.add(Situation.ENABLED_AGAIN);
        else if (partition.model.twin().endOffset() > 10) situations.add(Situation.ENABLED_WITH_DATA);
        partition.wasServed = true;
        partition.wasSwitchedOff = false;
    }

    private void checkReleased(OfPartition partition, long offset, String what, Object where) {
        long allowed = releasedEndOffset(partition);
        check(offset <= allowed, "%s %s loses the records below %d; only %d may be gone", what, where, offset, allowed);
    }

    /// DeleteRecords of a tiered partition has succeeded.
    void onRecordsDeleted(int index, long offset) {
        long startOffset = partitions.get(index).startOffsets.lastEntry().getValue();
        check(startOffset >= offset, "S3: records are deleted up to %d, and the log starts at %d", offset, startOffset);
        if (offset > 0) situations.add(Situation.RECORDS_DELETED);
    }

    // ---- The replicas ----

    /// As in an untiered log, a replica need not know a producer whose batches are all below the log start offset.
    void onCommitted(int index, RecordBatch batch) {
        OfPartition partition = partitions.get(index);
        partition.model.twin().add(batch);
        if (!batch.hasProducerId() || batch.isTransactional()) return;
        LastBatch last =
                partition.producers.put(batch.producerId(), new LastBatch(batch.baseOffset(), batch.lastSequence()));
        int expected = last == null ? 0 : last.lastSequence + 1;
        check(
                batch.baseSequence() == expected || (last != null && last.baseOffset < releasedEndOffset(partition)),
                "S7: producer %d has sequence %d at offset %d, instead of %d",
                batch.producerId(),
                batch.baseSequence(),
                batch.baseOffset(),
                expected);
    }

    void afterEvent(Replica replica) {

        OfPartition partition = partitions.get(replica.partitionIndex());
        PartitionView view = replica.partition().view();
        partition.model.onLog(replica, view.log());
        if (view.leading()
                && partition.model.followUnclean(
                        view, offset -> cluster.oracle().batchAt(partition.index, view.log(), offset)))
            situations.add(Situation.UNCLEAN_LEADER_BEHIND_COPY);
        if (partition.model.isUnclean() && !partition.model.isServedBy(replica)) return;
        RemoteLog log = partition.model.copy().log();
        Seen seen = partition.replicas.put(replica.node().id(), new Seen(replica.partition(), view));
        if (view.log().startOffset() > (log.mode().isServed() ? log.endOffset() : 0)) {
            checkReleased(partition, view.log().startOffset(), "S4: the local log of", replica);
        }
        if (!view.leading()) return;
        if (view.startOffset() > 0) checkReleased(partition, view.startOffset(), "S3: the leader,", replica);
        long floor = partition.startOffsets.floorEntry(view.remote().version()).getValue();
        if (seen != null && seen.partition.equals(replica.partition()) && seen.view.leading()) {
            floor = Math.max(floor, seen.view.startOffset());
        }
        check(
                view.startOffset() >= Math.min(floor, view.highWatermark()),
                "S3: the log of %s starts at %d after %d",
                replica,
                view.startOffset(),
                floor);
    }

    // ---- After recovery ----

    /// What the leaders have yet to commit, if anything.
    Optional<String> anyUnfinishedCopy(boolean backsUp) {
        for (OfPartition partition : partitions) {
            RemoteLog log = partition.model.copy().log();
            boolean enabled =
                    TierOperator.isEnabled(cluster.image(), cluster.topics().name(partition.index));
            long released = releasedEndOffset(partition);
            // A transaction stays open if an unclean election has lost its marker.
            long endOffset = partition.model.twin().lastStableOffset(Math.max(released, log.endOffset()));
            boolean isCopied = (log.endOffset() == endOffset && !hasOpenTransaction(partition, log))
                    || released >= endOffset
                    || partition.model.mayHangAt(Math.max(released, log.endOffset()));
            boolean isFinished = (enabled || backsUp) ? isCopied : log.isEmpty();
            if (!enabled && awaitsDownload(partition, log)) continue;
            if (!isFinished || log.mode().isServed() != enabled) return Optional.of(log + " of " + endOffset);
        }
        return Optional.empty();
    }

    /// After tiering, the copy is served while a replica lacks some of its records. Simulated nodes download none.
    private boolean awaitsDownload(OfPartition partition, RemoteLog log) {
        return log.mode() == RemoteLog.Mode.RESTORED
                && cluster.replicas(partition.index).stream()
                        .anyMatch(replica -> replica.partition().view().log().startOffset() > log.startOffset());
    }

    private boolean hasOpenTransaction(OfPartition partition, RemoteLog log) {
        return partition.model.twin().lastStableOffset(releasedEndOffset(partition)) < log.endOffset();
    }

    /// An object that no committed copy needs and that is not kept on doubt, if any.
    Optional<String> anyGarbage() {
        for (OfPartition partition : partitions) {
            TopicIdPartition id = cluster.topics().id(partition.index);
            String directory = ObjectKey.directory(id.topicId(), id.partition());
            StoredCopy copy = partition.model.copy();
            for (String key : bucket.objects().keySet()) {
                if (!key.startsWith(directory) || copy.keys().contains(key)) continue;
                if (backup.filter(user -> user.keeps(key)).isPresent()) continue;
                ObjectKey unused = ObjectKey.parse(key).orElseThrow();
                if (unused.kind() != ObjectKey.Kind.SEGMENT || !copy.isInDoubtAt(unused.baseOffset()))
                    return Optional.of(key);
            }
        }
        return Optional.empty();
    }

    /// Reads on from `offset`, and returns how far the replica has answered without waiting or failing.
    long readOn(Replica replica, long offset) {
        Answers answers = new Answers(replica, partitions.get(replica.partitionIndex()).model, situations);
        long position = offset;
        try {
            while (position < answers.limitOffset(true)) position = answers.fetch(position, MAX_BYTES_AT_END, true);
        } catch (NotLoaded | LogFailure | LogDamaged notYet) {
            cluster.trace("%s: the last read waits at %d: %s", replica, position, notYet);
        }
        return position;
    }
}
