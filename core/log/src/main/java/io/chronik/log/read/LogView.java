package io.chronik.log.read;

import io.chronik.log.checkpoint.CompactionLevel;
import io.chronik.log.config.StateFormat;
import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.producer.ActiveProducer;
import io.chronik.log.segment.AbortedTransaction;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.HeaderReplay;
import io.chronik.log.segment.SegmentInfo;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// An immutable snapshot of a partition's log, safe on any thread. End offsets are exclusive. Reads can block
/// briefly on the disk, but do not wait for a group commit.
public interface LogView {
    long startOffset();

    long endOffset();

    /// The log as it is now, which may be this snapshot.
    LogView current();

    /// This snapshot without the records below `offset`.
    LogView from(long offset);

    /// Everything below this offset survives a crash of this machine.
    long durableEndOffset();

    /// The end of the sealed segments, to which nothing is appended.
    long sealedEndOffset();

    /// The offset below which this replica has been compacted. Every compaction of new records raises it.
    long cleanEndOffset();

    CompactionLevel compactionLevel();

    /// How many steps of compactions have changed this replica since its log was opened. One that removes a tombstone
    /// need not move any of the offsets.
    long compactionCount();

    /// Bytes in all segments.
    long sizeBytes();

    /// Bytes in the segments that have nothing below the start offset.
    default long retainedBytes() {
        return sizeBytes();
    }

    /// The latest leader epoch, or -1 if there is none.
    int lastEpoch();

    /// Whether recovery or a read has found damage in data that was durable. See [#damage()].
    boolean damaged();

    /// Whether no segment has been added, replaced or truncated since this view. If not, two reads of the same offsets
    /// may use different files.
    boolean hasCurrentFiles();

    /// Whether `other` is a view of the same open log, and not of one that has replaced it.
    boolean isOfSameLog(LogView other);

    /// The first damaged offset, or `Long.MAX_VALUE` if there is no damage.
    long damagedFromOffset();

    /// The damaged ranges, sorted by offset. A read inside one throws `LogDamaged`; all other records are served.
    List<DamagedRange> damage();

    /// False once a repair has found no intact copy of `range`, and if nothing repairs this log.
    boolean awaitsRepair(DamagedRange range);

    /// The first unseen range that awaits its repair. Until then, the producer state is incomplete.
    default Optional<DamagedRange> awaitedUnseen() {
        return damaged()
                ? damage().stream()
                        .filter(range -> range.unseen() && awaitsRepair(range))
                        .findFirst()
                : Optional.empty();
    }

    /// Whether [#endOf] may be wrong until a repair, because `epoch` may end among batches that were never read.
    default boolean isEndUncertain(int epoch) {
        if (epoch < 0 || !damaged()) return false;
        return damage().stream()
                .anyMatch(range -> range.unseen()
                        && awaitsRepair(range)
                        && (range.fromOffset() <= startOffset()
                                || epochAt(range.fromOffset() - 1).orElse(-1) <= epoch)
                        && epoch < epochAt(seenFrom(range.toOffset())).orElse(Integer.MAX_VALUE));
    }

    /// The first offset from `offset` on that is in no unseen range, so that its leader epoch is certain.
    default long seenFrom(long offset) {
        long seen = offset;
        for (DamagedRange range : damage()) if (range.unseen() && range.contains(seen)) seen = range.toOffset();
        return seen;
    }

    /// Verifies about `maxBytes` of one local segment on the disk itself, and passes the header of each intact batch
    /// that overlaps [fromOffset, limitOffset) to `headers`. It reports damage and steps over it. At the start of a
    /// segment it also checks the indexes, and at the start of the log the checkpoints. Blocks.
    Verified verify(long fromOffset, long limitOffset, int maxBytes, HeaderReplay.Sink headers);

    record Verified(long nextOffset, long bytes) {}

    /// Treats the batches that overlap [fromOffset, toOffset) as damaged, because the other replicas agree on
    /// different ones. Blocks.
    void declareDamaged(long fromOffset, long toOffset);

    /// Whether some leader epochs are known only from batch headers, and wait for a comparison with other replicas.
    default boolean hasUnconfirmedEpochs() {
        return false;
    }

    /// Where those epochs begin. Only the batches on either side of such an offset can have a wrong one.
    default List<Long> unconfirmedEpochStarts() {
        return List.of();
    }

    /// The comparison of the unconfirmed epochs with other replicas has ended. Blocks.
    default void confirmEpochs() {}

    /// Reads complete batches from one segment, starting with the batch that contains `fromOffset`. The slice ends
    /// before the first batch at or above `limitOffset`, and has at most `maxBytes`. If the first batch alone is
    /// larger, it is returned only with `atLeastOne`. The slice is empty at the end of the log. The caller must
    /// close it.
    ///
    /// Throws [LogDamaged] if `fromOffset` is in a damaged range, and `LogFailure` if the disk fails.
    ReadResult tryRead(long fromOffset, long limitOffset, int maxBytes, boolean atLeastOne);

    /// Like [#read], but the batches are neither read nor verified. The slice is for measuring, or for loading
    /// into the page cache. It must not be sent, unless it matches a checksum from a verified read.
    default LogSlice locate(long fromOffset, long limitOffset, int maxBytes, boolean atLeastOne) {
        return read(fromOffset, limitOffset, maxBytes, atLeastOne);
    }

    /// Whether a read at `offset` is expected not to wait for the disk, because the records were just appended or
    /// there are none.
    boolean isInMemory(long offset);

    /// Whether the page cache has `bytes` of the segment from `offset` on, or all that follow. This takes a few
    /// system calls, but does not wait for the disk.
    boolean isCached(long offset, long bytes);

    /// Call it before a bulk read of `bytes` at `offset`. It may block, to leave a slow disk to group commits; see
    /// [io.chronik.log.disk.DiskPacer].
    void awaitReadTurn(long offset, long bytes);

    /// Like [#tryRead], for callers that need the data immediately and expect it to be there, such as coordinators
    /// and the metadata log. Throws [OffsetOutOfRange] if `fromOffset` is outside the log.
    default LogSlice read(long fromOffset, long limitOffset, int maxBytes, boolean atLeastOne) {
        return switch (tryRead(fromOffset, limitOffset, maxBytes, atLeastOne)) {
            case LogSlice slice -> slice;
            case ReadResult.OutOfRange(long start, long end) -> throw new OffsetOutOfRange(fromOffset, start, end);
            case ReadResult.Pending pending -> throw new NotLoaded(pending.ready());
        };
    }

    /// Like [#read] of local batches, but it appends them to `target` while it verifies them, and so reads the file
    /// only once. Returns their size. If that exceeds the room in `target`, it is the size of the first batch, and
    /// nothing was appended.
    int readInto(long fromOffset, long limitOffset, ByteBuffer target);

    /// Call it before a bulk read of at most `maxBytes` of [fromOffset, limitOffset) in one local segment. The result
    /// drops the parts of that range from the page cache that are not in it now. Both may block.
    Runnable cacheRestorer(long fromOffset, long limitOffset, int maxBytes);

    /// The first record at or after `timestampMs` among records below `limitOffset` (ListOffsets by timestamp).
    Optional<TimestampAndOffset> firstAtOrAfter(long timestampMs, long limitOffset);

    /// The record with the largest timestamp among those below `limitOffset` (ListOffsets, KIP-734).
    Optional<TimestampAndOffset> maxTimestamp(long limitOffset);

    /// Covers the batches that clients have appended to this replica since its log was opened.
    TimeOrder timeOrder();

    /// The largest leader epoch that is not above `epoch`, and its end offset (KIP-101, KIP-279).
    EpochEnd endOf(int epoch);

    OptionalInt epochAt(long offset);

    /// The first offset of each leader epoch.
    LeaderEpochHistory epochs();

    /// The local segments that end above `offset`, without the batches that end at or below it. May block on the disk.
    List<SegmentInfo> segmentsFrom(long offset);

    /// The producers that this partition knows, for DescribeProducers.
    List<ActiveProducer> producers();

    record TimestampAndOffset(long timestampMs, long offset, int leaderEpoch) {}

    /// Whether the producer has an open transaction in this partition.
    boolean isInTransaction(long producerId, short producerEpoch);

    /// The aborted transactions that a `read_committed` consumer of [fromOffset, toOffset) must know, in the order
    /// of their markers. The list may include a few more.
    List<AbortedTransaction> aborted(long fromOffset, long toOffset);

    /// The aborted transactions for a consumer that gets only `slice`, which this view has returned.
    default List<AbortedTransaction> aborted(LogSlice slice, long fromOffset, long toOffset) {
        return aborted(fromOffset, toOffset);
    }

    /// The format in which this log's state may be sent to other nodes.
    StateFormat stateFormat();
}
