package io.chronik.server.scrub;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.LogDamaged;
import io.chronik.partitions.PartitionRegistry;
import io.chronik.partitions.repair.Fingerprint;
import io.chronik.partitions.repair.ReplicaComparison;
import io.chronik.replication.PartitionView;
import io.chronik.replication.ReadOnlyReplica;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.common.TopicIdPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Reads all replicas of this node once, also those in the trash, step by step. One thread calls [#step], which
/// blocks on the disk; any may read the progress.
final class ScrubPass {
    static final int STEP_BYTES = ReplicaComparison.STEP_BYTES;

    private static final Logger LOG = LoggerFactory.getLogger(ScrubPass.class);
    private static final int MAX_ATTEMPTS = 20;

    private final PartitionRegistry registry;
    private final ReplicaComparison comparison;
    private final ReplicaKeys keys;
    private final TrashScrub trash;
    private final NavigableMap<String, TopicIdPartition> remaining = new TreeMap<>();
    private final DisputedRanges disputes;
    private final Set<TopicIdPartition> unreadable = ConcurrentHashMap.newKeySet();
    private final AtomicLong doneBytes = new AtomicLong();

    private long offset;
    /// Where the current replica ended when its turn came. Producers may be faster than the scrub.
    private long endOffset = Long.MAX_VALUE;

    /// Whether this pass has read the current replica from its start, with all replicas in sync.
    private boolean isWhole;

    private int failures;
    /// Set while the current replica, which has been read, is compared by its keys in `keysEpoch`.
    private @Nullable KeyComparison byKeys;

    private int keysEpoch;

    ScrubPass(
            PartitionRegistry registry,
            ReplicaComparison comparison,
            ReplicaKeys keys,
            TrashScrub trash,
            DisputedRanges disputes,
            ScrubState from) {
        this.trash = trash;
        this.keys = keys;
        this.disputes = disputes;
        this.registry = registry;
        this.comparison = comparison;
        for (ReadOnlyReplica partition : registry.allReadOnly()) {
            String name = PartitionDirectory.name(
                    partition.id().topicId(), partition.id().partition());
            if (name.compareTo(from.partition()) < 0)
                doneBytes.addAndGet(partition.view().log().sizeBytes());
            else if (partition.view().log().endOffset() > 0) remaining.put(name, partition.id());
        }
        for (TopicIdPartition id : trash.replicas()) {
            String name = PartitionDirectory.name(id.topicId(), id.partition());
            if (name.compareTo(from.partition()) >= 0) remaining.put(name, id);
        }
        this.offset = remaining.containsKey(from.partition()) ? from.offset() : 0;
        this.isWhole = offset == 0;
    }

    boolean isDone() {
        return remaining.isEmpty();
    }

    /// Whether the last step must be repeated after a pause.
    boolean isRetrying() {
        return failures > 0 || (byKeys != null && byKeys.isStalled());
    }

    ScrubState position(ScrubState state) {
        return state.at(remaining.firstKey(), offset);
    }

    /// Returns the bytes that it has read.
    long step() {
        TopicIdPartition id = remaining.firstEntry().getValue();
        if (byKeys != null) return compareKeys(id, byKeys);
        long bytes = 0;
        try {
            ReadOnlyReplica partition = registry.readOnly(id).orElse(null);
            if (partition == null && registry.lost().isOffline(id))
                throw LogFailure.of(id.toString(), new IOException("the replica is offline"));
            bytes = partition == null ? verifyTrashed(id) : verify(id, partition.view());
            failures = 0;
        } catch (LogFailure | LogDamaged failure) {
            // Retention, compaction or a repair may have replaced a file meanwhile.
            if (++failures == MAX_ATTEMPTS) {
                LOG.atError().addKeyValue("partition", id).setCause(failure).log("could not scrub a replica");
                unreadable.add(id);
            }
        }
        if (failures == MAX_ATTEMPTS || (offset >= endOffset && !beginKeys(id))) nextReplica();
        doneBytes.addAndGet(bytes);
        return bytes;
    }

    private void nextReplica() {
        TopicIdPartition done = remaining.pollFirstEntry().getValue();
        if (isWhole && failures == 0) disputes.onCompared(done);
        isWhole = true;
        offset = 0;
        endOffset = Long.MAX_VALUE;
        failures = 0;
        byKeys = null;
    }

    /// Returns whether this node leads the partition, and some replica of it is compacted.
    private boolean beginKeys(TopicIdPartition id) {
        PartitionView view = registry.readOnly(id).map(ReadOnlyReplica::view).orElse(null);
        if (view == null || !view.leading() || view.assignment().isr().size() < 2) return false;
        keysEpoch = view.leaderEpoch();
        byKeys = keys.begin(id, view).filter(begun -> begun.verdict().isEmpty()).orElse(null);
        return byKeys != null;
    }

    private long compareKeys(TopicIdPartition id, KeyComparison running) {
        Optional<KeyPage> page = keys.page(id, keysEpoch, running.wanted());
        page.ifPresentOrElse(running::onPage, running::onNoPage);
        running.verdict().ifPresent(verdict -> {
            onVerdict(id, verdict);
            nextReplica();
        });
        return page.map(KeyPage::readBytes).orElse(0);
    }

    private void onVerdict(TopicIdPartition id, KeyComparison.Verdict verdict) {
        switch (verdict) {
            case KeyComparison.Verdict.Same _ -> {}
            case KeyComparison.Verdict.Disputed(long first, long last) -> onDisputed(id, first, last);
            case KeyComparison.Verdict.Undecided _ -> {
                isWhole = false;
                LOG.atWarn()
                        .addKeyValue("partition", id)
                        .log("could not compare the keys of the replicas; the next scrub tries again");
            }
            // The majority may lack the value because it has skipped that batch.
            case KeyComparison.Verdict.Outdated outdated
            when disputes.isFoundIn(id) -> onDisputed(id, outdated.offset(), outdated.offset());
            case KeyComparison.Verdict.Outdated(int node, long wrongOffset) -> {
                LOG.atError()
                        .addKeyValue("partition", id)
                        .addKeyValue("node", node)
                        .addKeyValue("offset", wrongOffset)
                        .log(
                                "a replica has missed a tombstone or a transaction marker, or has a value that was skipped; it is quarantined and copied afresh");
                if (!keys.copyAfresh(id, keysEpoch, node)) onDisputed(id, wrongOffset, wrongOffset);
            }
        }
    }

    private long verifyTrashed(TopicIdPartition id) {
        LogView.Verified step = trash.verify(id, offset, STEP_BYTES).orElse(null);
        endOffset = step == null ? 0 : Long.MAX_VALUE;
        if (step == null) return 0;
        offset = Math.max(offset + 1, step.nextOffset());
        return step.bytes();
    }

    private long verify(TopicIdPartition id, PartitionView view) {
        endOffset = Math.min(endOffset, view.log().durableEndOffset());
        isWhole &=
                view.assignment().isr().size() == view.assignment().replicas().size();
        boolean compares = view.leading() && view.assignment().isr().size() > 1;
        List<Fingerprint> committed = new ArrayList<>();
        LogView.Verified step = view.log().verify(offset, endOffset, STEP_BYTES, (buffer, at) -> {
            if (compares && BatchHeader.lastOffset(buffer, at) < view.highWatermark())
                Fingerprint.of(buffer, at, view.log()).ifPresent(committed::add);
        });
        if (!committed.isEmpty())
            onDisputed(id, comparison.compare(id, view, committed).join());
        offset = Math.max(offset + 1, step.nextOffset());
        return step.bytes();
    }

    private void onDisputed(TopicIdPartition id, List<Fingerprint> batches) {
        if (batches.isEmpty()) return;
        long last = batches.stream().mapToLong(Fingerprint::endOffset).max().orElseThrow() - 1;
        onDisputed(id, batches.getFirst().baseOffset(), last);
    }

    private void onDisputed(TopicIdPartition id, long first, long last) {
        if (!disputes.add(id, first, last)) return;
        LOG.atError()
                .addKeyValue("partition", id)
                .addKeyValue("firstOffset", first)
                .addKeyValue("lastOffset", last)
                .log("replicas have different committed records, and no majority tells which are right");
    }

    long doneBytes() {
        return doneBytes.get();
    }

    TrashScrub trash() {
        return trash;
    }

    long unreadableCount() {
        return unreadable.size();
    }
}
