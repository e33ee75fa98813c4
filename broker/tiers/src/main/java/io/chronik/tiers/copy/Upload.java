package io.chronik.tiers.copy;

import io.chronik.base.Cap;
import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.read.LogView;
import io.chronik.log.segment.SegmentInfo;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.Content;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import io.chronik.replication.ReadOnlyReplica;
import io.chronik.tiers.format.Location;
import io.chronik.tiers.format.Manifest;
import io.chronik.tiers.format.ManifestCodec;
import io.chronik.tiers.format.ObjectKey;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.format.SegmentBuilder;
import io.chronik.tiers.format.SegmentContent;
import io.chronik.tiers.upkeep.MergePolicy;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongUnaryOperator;

/// Writes the objects of one commit: segments, the pages that they fill, and a manifest. Each segment lies within one
/// local segment, so that retention is as fine as it is locally.
///
/// Its steps run one after the other, those that read the log on the disk executor. A failure leaves only objects that
/// nothing refers to.
final class Upload {
    /// Bounds how long local retention waits for a commit when segments are small.
    private static final Cap MAX_SEGMENTS = Cap.of("tiers.upload-segments", 64, 1);

    private static final long MAX_PAUSE_MS = 1_000;

    private final Copier.Ports ports;
    private final ReadOnlyReplica partition;
    private final Situation planned;
    private final Step.Copy step;
    private final long generation;
    private final LongUnaryOperator throttle;
    private final ObjectStore store;
    private final LogView local;
    private final RemoteLog base;
    private final CopySettings.Sizes sizes;
    private final long fromOffset;
    private final CompletableFuture<Optional<UploadedObjects>> done = new CompletableFuture<>();
    private volatile boolean isCancelled;

    // Each step hands these to the next.
    private final Deque<SegmentInfo> sources = new ArrayDeque<>();
    private Location location;
    private Manifest manifest = Manifest.EMPTY;
    private List<RemoteLog.OpenTransaction> open = List.of();
    private ByteBuffer buffer = ByteBuffer.allocate(0);
    private long endOffset;
    private long sizeBytes;
    private int segmentCount;

    /// The upload cannot be committed, for a reason that the message gives to the operator.
    static final class Abandoned extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Abandoned(String message) {
            super(message);
        }
    }

    /// `throttle` is called on the lane; see [Copier#throttle].
    Upload(
            Copier.Ports ports,
            ReadOnlyReplica partition,
            Situation planned,
            Step.Copy step,
            long generation,
            LongUnaryOperator throttle) {
        this.ports = ports;
        this.partition = partition;
        this.planned = planned;
        this.step = step;
        this.generation = generation;
        this.throttle = throttle;
        this.store = ports.stores().of("");
        this.local = planned.view().log();
        this.base = planned.log();
        this.sizes = planned.node().sizes();
        this.fromOffset = appends() ? Math.max(base.endOffset(), local.startOffset()) : local.startOffset();
        this.endOffset = fromOffset;
        this.location = new Location(
                store.url(),
                ObjectKey.directory(partition.id().topicId(), partition.id().partition()));
    }

    /// Completes with nothing if the range has no batch.
    CompletableFuture<Optional<UploadedObjects>> start() {
        CompletableFuture<Manifest> previous = appends()
                ? ports.manifests()
                        .load(partition.id().topicId(), partition.id().partition(), base)
                : CompletableFuture.completedFuture(Manifest.EMPTY);
        var _ = previous.whenComplete((loaded, failure) -> {
            if (failure != null) done.completeExceptionally(failure);
            else onDisk(() -> begin(loaded));
        });
        return done;
    }

    /// No further step begins. Any thread.
    void cancel() {
        isCancelled = true;
    }

    private boolean appends() {
        return step.extent() == Step.Extent.APPEND;
    }

    private void begin(Manifest previous) {
        manifest = previous.from(base.startOffset());
        if (!previous.segments().isEmpty()
                && previous.segments().getLast().location().equals(location)) {
            location = previous.segments().getLast().location();
        }
        // After a gap, nothing is known about the transactions before it.
        if (appends() && fromOffset == base.endOffset()) open = base.open();
        sources.addAll(local.segmentsFrom(fromOffset));
        if (appends() && fromOffset == base.endOffset() && planned.has(Situation.Flag.MAY_MERGE)) merge();
        next();
    }

    /// Begins earlier, so that the first object replaces small ones of the same local segment.
    private void merge() {
        if (sources.isEmpty() || (base.compacted() && fromOffset < local.sealedEndOffset())) return;
        long lowestOffset = Math.max(base.startOffset(), local.startOffset());
        for (SegmentInfo segment : local.segmentsFrom(local.startOffset())) {
            if (segment.nextOffset() <= fromOffset) lowestOffset = Math.max(lowestOffset, segment.nextOffset());
        }
        long pendingBytes = RemoteLogs.bytesFrom(local, fromOffset);
        long addedBytes = Math.min(
                sources.getFirst().sizeBytes(), pendingBytes - RemoteLogs.bytesFrom(local, step.limitOffset()));
        List<RemoteSegment> merged = MergePolicy.merged(
                manifest.segments(),
                lowestOffset,
                addedBytes,
                planned.node().upkeep().smallBytes(),
                sizes.objectBytes());
        if (merged.isEmpty()) return;
        long baseOffset = merged.getFirst().baseOffset();
        if (RemoteLogs.bytesFrom(local, baseOffset) - pendingBytes != RemoteLogs.sizeBytes(merged)) return;
        manifest = manifest.before(baseOffset);
        endOffset = baseOffset;
        open = List.of();
        reserve(Math.min(RemoteLogs.sizeBytes(merged), sizes.blockBytes()));
    }

    private void next() {
        while (wantsMore()) {
            SegmentBuilder builder = new SegmentBuilder(endOffset, open, sizes.blockBytes());
            long limitOffset = Math.min(sources.getFirst().nextOffset(), step.limitOffset());
            Runnable restoreCache = local.cacheRestorer(endOffset, limitOffset, sizes.objectBytes());
            reserve(Math.min(sources.getFirst().sizeBytes(), sizes.blockBytes()));
            boolean isExhausted = scan(builder, limitOffset);
            if (isExhausted && limitOffset == step.limitOffset()) sources.clear();
            else if (isExhausted) sources.removeFirst();
            if (builder.sizeBytes() > 0) {
                upload(
                        builder.build(
                                location, leaderEpoch(), generation, ports.ids().getAsLong(), planned.nowMs()),
                        restoreCache);
                return;
            }
        }
        if (segmentCount == 0) done.complete(Optional.empty());
        else finish();
    }

    private boolean wantsMore() {
        if (sources.isEmpty()) return false;
        if (segmentCount == 0 || step.extent() == Step.Extent.WHOLE) return true;
        return !MAX_SEGMENTS.isReachedBy(segmentCount)
                && sizeBytes + sources.getFirst().sizeBytes() <= sizes.objectBytes();
    }

    /// Returns false if the object is full before `limitOffset`.
    private boolean scan(SegmentBuilder builder, long limitOffset) {
        int neededBytes = 0;
        while (builder.endOffset() < limitOffset) {
            int roomBytes = sizes.objectBytes() - builder.sizeBytes();
            if (roomBytes <= 0) return false;
            buffer.clear().limit(Math.min(buffer.capacity(), Math.max(roomBytes, neededBytes)));
            local.awaitReadTurn(builder.endOffset(), buffer.limit());
            int size = local.readInto(builder.endOffset(), limitOffset, buffer);
            if (size == 0) return true;
            if (size > roomBytes && builder.sizeBytes() > 0) return false;
            neededBytes = size > buffer.limit() ? size : 0;
            if (neededBytes == 0) builder.add(buffer.flip());
            else reserve(neededBytes);
        }
        return true;
    }

    private void reserve(long bytes) {
        if (bytes > buffer.capacity()) buffer = ByteBuffer.allocate(Math.toIntExact(bytes));
    }

    private void upload(SegmentBuilder.Built built, Runnable restoreCache) {
        RemoteSegment segment = built.segment();
        manifest = manifest.append(
                segment, local.epochs().from(segment.baseOffset()).before(segment.endOffset()));
        open = built.open();
        endOffset = segment.endOffset();
        sizeBytes += segment.sizeBytes();
        segmentCount++;
        if (!wantsMore()) requireFewOpen();
        Runnable then = () -> {
            restoreCache.run();
            next();
        };
        ports.lane().execute(() -> putWhenAllowed(segment.key(), new SegmentContent(local, built), then));
    }

    private void requireFewOpen() {
        if (open.size() <= CopyCommit.MAX_OPEN_TRANSACTIONS) return;
        throw new Abandoned(open.size() + " transactions are open at offset " + endOffset
                + ", and a copy can end only where at most " + CopyCommit.MAX_OPEN_TRANSACTIONS + " are.");
    }

    private void putWhenAllowed(String key, Content content, Runnable then) {
        long pauseMs = isCancelled ? 0 : throttle.applyAsLong(content.sizeBytes());
        if (pauseMs == 0) run(() -> put(key, content, then));
        else ports.lane().after(Math.min(pauseMs, MAX_PAUSE_MS), () -> putWhenAllowed(key, content, then));
    }

    private void finish() {
        if (endOffset < fromOffset) throw new Abandoned("The log changed while its small objects were merged.");
        requireFewOpen();
        if (manifest.canFillPage(sizes.pageSegments())) {
            String key = key(manifest.tail().getFirst().baseOffset(), ObjectKey.Kind.PAGE);
            manifest = manifest.fillPage(new ObjectAddress(store.url(), key), sizes.pageSegments());
            put(key, Content.of(ManifestCodec.encode(manifest.pages().getLast())), this::finish);
            return;
        }
        String key = key(endOffset, ObjectKey.Kind.MANIFEST);
        RemoteLog appended = remoteLog(new ObjectAddress("", key));
        // Before the start moves, since the size of a copy that starts within an object differs from the log's.
        requireTombstones(appended);
        boolean movesStart = !base.mode().isServed() && hasAllStable();
        RemoteLog next = RemoteLogs.from(
                appended, movesStart ? planned.progress().goal().startOffset() : 0, Optional.of(manifest));
        Content content = Content.of(ManifestCodec.encode(manifest, store.url()));
        put(key, content, () -> done.complete(Optional.of(new UploadedObjects(base, next, manifest))));
    }

    private RemoteLog remoteLog(ObjectAddress address) {
        boolean isBackup = !base.mode().isServed();
        Goal goal = planned.progress().goal();
        boolean compacted =
                isBackup && (planned.topic().log().compaction().enabled() || (appends() && base.compacted()));
        RemoteLog appended = new RemoteLog(
                base.version(),
                base.mode(),
                appends() ? base.startOffset() : fromOffset,
                endOffset,
                local.epochAt(endOffset - 1).orElse(-1),
                0,
                -1,
                Optional.of(address),
                open,
                false,
                compacted,
                compacted && appends() && !hasAllStable() ? completeMs() : goal.timeMs());
        return RemoteLogs.from(appended, 0, Optional.of(manifest));
    }

    private boolean hasAllStable() {
        return sources.isEmpty()
                && step.limitOffset() == planned.progress().goal().endOffset();
    }

    private long completeMs() {
        return Math.max(base.copiedMs(), planned.progress().completeMs());
    }

    /// The planner has checked the same, but compaction has gone on since.
    private void requireTombstones(RemoteLog next) {
        if (!appends() && segmentCount == 1) return; // Its second read has found the same bytes.
        long ageMs = ports.clock().nowMs() - (appends() ? completeMs() : planned.nowMs());
        CompactionLevel before = local.compactionLevel();
        // The copy has each tombstone below this offset, or none of the values that it deletes.
        long safeOffset = Math.max(before.purgedEndOffset(), appends() ? fromOffset : before.dedupedEndOffset());
        if (RemoteLogs.mayMissTombstones(next, partition.view().log(), safeOffset, ageMs, planned.topic())) {
            throw new Abandoned("The log was compacted during an upload that ended after delete.retention.ms.");
        }
    }

    private void put(String key, Content content, Runnable then) {
        OptionalLong current = ports.access().generation();
        if (current.isEmpty()) throw new Abandoned("This node cannot write to the object store at the moment.");
        if (current.getAsLong() > generation + 1) throw new Abandoned(LedPartition.TOO_SLOW);
        var _ = store.put(key, content).whenComplete((_, failure) -> {
            if (failure == null) {
                onDisk(then);
                return;
            }
            boolean isLocal = StoreFailure.in(failure)
                    .filter(known -> known.kind() == StoreFailure.Kind.CONTENT)
                    .isPresent();
            if (!isLocal && !isCancelled) ports.access().onFailure(failure);
            done.completeExceptionally(failure);
        });
    }

    private String key(long offset, ObjectKey.Kind kind) {
        return new ObjectKey(
                        location.directory(),
                        offset,
                        leaderEpoch(),
                        generation,
                        ports.ids().getAsLong(),
                        kind)
                .toString();
    }

    private int leaderEpoch() {
        return planned.view().leaderEpoch();
    }

    private void onDisk(Runnable work) {
        ports.disk().execute(() -> run(work));
    }

    private void run(Runnable work) {
        try {
            if (isCancelled) throw new Abandoned("The upload was cancelled.");
            work.run();
        } catch (RuntimeException failure) {
            done.completeExceptionally(failure);
        }
    }
}
