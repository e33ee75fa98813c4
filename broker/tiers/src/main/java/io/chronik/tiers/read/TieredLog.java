package io.chronik.tiers.read;

import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.config.StateFormat;
import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.producer.ActiveProducer;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.NotLoaded;
import io.chronik.log.read.ReadResult;
import io.chronik.log.read.TimeOrder;
import io.chronik.log.segment.AbortedTransaction;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.HeaderReplay;
import io.chronik.log.segment.SegmentInfo;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.format.RemoteSegment;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.apache.kafka.common.TopicIdPartition;

/// A log whose offsets below the local log come from a served copy. Where the tiers overlap, the local log answers.
///
/// Local retention can delete a segment during any read. The local log then answers as if those records had never
/// existed, so every such answer is checked against its current start offset.
///
/// Offsets between the end of the copy and the start of the local log are pending, because a newer view has them.
final class TieredLog implements LogView {
    private final RemoteReads.Context context;
    private final TopicIdPartition partition;
    private final RemoteLog remote;
    private final LogView local;
    private final long startOffset;

    TieredLog(
            RemoteReads.Context context,
            TopicIdPartition partition,
            RemoteLog remote,
            LogView local,
            long startOffset) {
        this.context = context;
        this.partition = partition;
        this.remote = remote;
        this.local = local.from(startOffset);
        this.startOffset = startOffset;
    }

    @Override
    public long startOffset() {
        return startOffset;
    }

    @Override
    public TieredLog current() {
        return new TieredLog(context, partition, remote, local.current(), startOffset);
    }

    @Override
    public ReadResult tryRead(long fromOffset, long limitOffset, int maxBytes, boolean atLeastOne) {
        if (fromOffset < startOffset() || fromOffset > endOffset())
            return new ReadResult.OutOfRange(startOffset(), endOffset());
        long localStartOffset = local.startOffset();
        if (fromOffset >= localStartOffset) {
            ReadResult result = local.tryRead(fromOffset, limitOffset, maxBytes, atLeastOne);
            if (!(result instanceof ReadResult.OutOfRange(long newStartOffset, long newEndOffset))) return result;
            if (fromOffset > newEndOffset) return new ReadResult.OutOfRange(startOffset(), newEndOffset);
            localStartOffset = newStartOffset;
        }
        long limit = Math.min(limitOffset, endOffset());
        if (fromOffset >= limit) return new BlockSlice(context.cache(), List.of(), fromOffset, fromOffset);
        try {
            if (fromOffset >= remote.endOffset()) throw context.poll().later();
            List<RemoteSegment> segments = listed(fromOffset + 1).manifest().segmentsFrom(fromOffset);
            if (segments.isEmpty()) return tryRead(remote.endOffset(), limitOffset, maxBytes, atLeastOne);
            return new SliceCutter(context, partition, fromOffset, limit, maxBytes, atLeastOne)
                    .cut(segments, localStartOffset);
        } catch (NotLoaded loading) {
            return new ReadResult.Pending(loading.ready());
        }
    }

    private ManifestLoads.Listed listed(long endOffset) {
        return context.manifests().reaching(partition, remote, endOffset);
    }

    /// False below the local log, so that callers read those offsets off their event loops.
    @Override
    public boolean isInMemory(long offset) {
        return offset >= local.startOffset() && local.isInMemory(offset);
    }

    @Override
    public boolean isCached(long offset, long bytes) {
        return offset >= local.startOffset() && local.isCached(offset, bytes);
    }

    @Override
    public int readInto(long fromOffset, long limitOffset, ByteBuffer target) {
        return local.readInto(fromOffset, limitOffset, target);
    }

    @Override
    public Runnable cacheRestorer(long fromOffset, long limitOffset, int maxBytes) {
        return local.cacheRestorer(fromOffset, limitOffset, maxBytes);
    }

    @Override
    public void awaitReadTurn(long offset, long bytes) {
        local.awaitReadTurn(offset, bytes);
    }

    @Override
    public List<AbortedTransaction> aborted(LogSlice slice, long fromOffset, long toOffset) {
        return aborted(fromOffset, slice instanceof BlockSlice cut ? Math.min(toOffset, cut.endOffset()) : toOffset);
    }

    @Override
    public List<AbortedTransaction> aborted(long fromOffset, long toOffset) {
        long localFromOffset = Math.max(fromOffset, local.startOffset());
        List<AbortedTransaction> found = new ArrayList<>(0);
        if (fromOffset < localFromOffset && collectRemote(fromOffset, toOffset, found)) return found;
        found.addAll(local.aborted(localFromOffset, toOffset));
        return local.current().startOffset() > localFromOffset ? current().aborted(fromOffset, toOffset) : found;
    }

    /// Adds the transactions whose marker is below the local log. Returns true if no later marker can matter.
    private boolean collectRemote(long fromOffset, long toOffset, List<AbortedTransaction> found) {
        long endOffset = local.startOffset();
        for (long offset = fromOffset; offset < endOffset; ) {
            if (offset >= remote.endOffset()) throw context.poll().later();
            ManifestLoads.Listed listed = listed(offset + 1);
            for (RemoteSegment segment : listed.manifest().segmentsFrom(offset)) {
                if (segment.baseOffset() >= endOffset) return false;
                if (segment.abortedFrom() < toOffset) {
                    for (var abort : context.cache().index(partition, segment).aborts()) {
                        // A segment of a newer manifest can repeat markers, if it is a merged one.
                        boolean isInRange = abort.markerOffset() >= offset && abort.markerOffset() < endOffset;
                        if (isInRange && abort.firstOffset() < toOffset)
                            found.add(new AbortedTransaction(abort.producerId(), abort.firstOffset()));
                    }
                }
                if (segment.endOffset() > endOffset) return false;
                if (segment.endOffset() >= toOffset && segment.openFrom() >= toOffset) return true;
            }
            offset = listed.endOffset();
        }
        return false;
    }

    @Override
    public Optional<TimestampAndOffset> firstAtOrAfter(long timestampMs, long limitOffset) {
        // A consumer that seeks to a recent time must not need the store.
        if (timestampMs <= remote.newestMs()) {
            var found = remoteLookup(limitOffset).flatMap(lookup -> lookup.firstAtOrAfter(timestampMs));
            if (found.isPresent()) return found;
        }
        requireNoHole(limitOffset);
        var found = local.firstAtOrAfter(timestampMs, limitOffset);
        return hasLostSegments() ? current().firstAtOrAfter(timestampMs, limitOffset) : found;
    }

    @Override
    public Optional<TimestampAndOffset> maxTimestamp(long limitOffset) {
        requireNoHole(limitOffset);
        Optional<TimestampAndOffset> newest = local.maxTimestamp(limitOffset);
        if (hasLostSegments()) return current().maxTimestamp(limitOffset);
        // Of two records with the same timestamp, the earlier one is the answer.
        long floorMs = newest.isPresent() ? newest.get().timestampMs() - 1 : -1;
        RemoteTimeLookup lookup =
                remote.newestMs() > floorMs ? remoteLookup(limitOffset).orElse(null) : null;
        if (lookup == null) return newest;
        long maxMs = lookup.maxTimestamp(floorMs);
        if (maxMs == floorMs) return newest;
        return lookup.firstAtOrAfter(maxMs).or(() -> {
            long ofRecordMs = lookup.maxTimestampOfRecords(floorMs);
            return ofRecordMs == floorMs
                    ? newest
                    : lookup.firstAtOrAfter(ofRecordMs).or(() -> newest);
        });
    }

    private Optional<RemoteTimeLookup> remoteLookup(long limitOffset) {
        long endOffset = Math.min(limitOffset, Math.min(local.startOffset(), remote.endOffset()));
        if (endOffset <= startOffset()) return Optional.empty();
        List<RemoteSegment> segments = listed(endOffset).manifest().segmentsFrom(startOffset());
        return Optional.of(new RemoteTimeLookup(context, partition, segments, startOffset(), endOffset));
    }

    private void requireNoHole(long limitOffset) {
        if (remote.endOffset() < Math.min(limitOffset, local.startOffset()))
            throw context.poll().later();
    }

    private boolean hasLostSegments() {
        return local.current().startOffset() > local.startOffset();
    }

    @Override
    public EpochEnd endOf(int epoch) {
        List<LeaderEpochHistory.Start> starts = local.epochs().starts();
        boolean isLocal =
                epoch < 0 || (!starts.isEmpty() && epoch >= starts.getFirst().epoch());
        if (isLocal || !hasRemoteRecords()) return local.endOf(epoch);
        if (epoch < remote.lastEpoch()) return epochs().endOf(epoch, endOffset());
        // A consumer at the end of a quiet partition has the copy's last epoch, and must not need the store.
        if (epoch > remote.lastEpoch() && remote.endOffset() < local.startOffset()) return local.endOf(epoch);
        return continued(LeaderEpochHistory.EMPTY.begin(remote.lastEpoch(), startOffset()))
                .endOf(epoch, endOffset());
    }

    @Override
    public OptionalInt epochAt(long offset) {
        if (offset >= local.startOffset() || offset < startOffset()) return local.epochAt(offset);
        if (offset == remote.endOffset() - 1) return OptionalInt.of(remote.lastEpoch());
        if (offset >= remote.endOffset()) return OptionalInt.empty();
        return listed(offset + 1).manifest().epochs().epochAt(offset);
    }

    @Override
    public LeaderEpochHistory epochs() {
        if (!hasRemoteRecords()) return local.epochs();
        return continued(listed(local.startOffset()).manifest().epochs().from(startOffset()));
    }

    private boolean hasRemoteRecords() {
        return !remote.isEmpty() && startOffset() < local.startOffset();
    }

    private LeaderEpochHistory continued(LeaderEpochHistory older) {
        LeaderEpochHistory all = older.before(local.startOffset());
        for (LeaderEpochHistory.Start start : local.epochs().starts())
            all = all.begin(start.epoch(), start.startOffset());
        return all;
    }

    @Override
    public int lastEpoch() {
        return Math.max(local.lastEpoch(), remote.lastEpoch());
    }

    @Override
    public LogView from(long offset) {
        return new TieredLog(context, partition, remote, local, Math.max(startOffset, offset));
    }

    @Override
    public TimeOrder timeOrder() {
        return local.timeOrder();
    }

    @Override
    public long endOffset() {
        return local.endOffset();
    }

    @Override
    public long durableEndOffset() {
        return local.durableEndOffset();
    }

    /// The sealed end of the local log.
    @Override
    public long sealedEndOffset() {
        return local.sealedEndOffset();
    }

    @Override
    public long cleanEndOffset() {
        return local.cleanEndOffset();
    }

    @Override
    public CompactionLevel compactionLevel() {
        return local.compactionLevel();
    }

    @Override
    public long compactionCount() {
        return local.compactionCount();
    }

    @Override
    public long sizeBytes() {
        return local.sizeBytes();
    }

    @Override
    public List<SegmentInfo> segmentsFrom(long offset) {
        return local.segmentsFrom(offset);
    }

    @Override
    public boolean damaged() {
        return local.damaged();
    }

    @Override
    public boolean isOfSameLog(LogView other) {
        return other instanceof TieredLog tiered && local.isOfSameLog(tiered.local);
    }

    @Override
    public boolean hasCurrentFiles() {
        return local.hasCurrentFiles();
    }

    @Override
    public long damagedFromOffset() {
        return local.damagedFromOffset();
    }

    @Override
    public List<DamagedRange> damage() {
        return local.damage();
    }

    @Override
    public boolean awaitsRepair(DamagedRange range) {
        return local.awaitsRepair(range);
    }

    @Override
    public Verified verify(long fromOffset, long limitOffset, int maxBytes, HeaderReplay.Sink headers) {
        return local.verify(fromOffset, limitOffset, maxBytes, headers);
    }

    @Override
    public void declareDamaged(long fromOffset, long toOffset) {
        local.declareDamaged(fromOffset, toOffset);
    }

    @Override
    public List<ActiveProducer> producers() {
        return local.producers();
    }

    @Override
    public boolean isInTransaction(long producerId, short producerEpoch) {
        return local.isInTransaction(producerId, producerEpoch);
    }

    @Override
    public StateFormat stateFormat() {
        return local.stateFormat();
    }
}
