package io.chronik.log.read;

import io.chronik.log.epoch.EpochEnd;
import io.chronik.log.producer.ActiveProducer;
import io.chronik.log.segment.AbortedTransaction;
import io.chronik.log.segment.DamagedRange;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/// An immutable, published state of a [PartitionLog], safe on any thread. Offsets that end in `End` are exclusive.
/// Reads may touch the disk (page cache) and so may block briefly; they never wait for a sync.
public interface LogView {
    long startOffset();

    long endOffset();

    /// Everything below survives a crash of this machine.
    long durableEndOffset();

    /// Bytes in all segments.
    long sizeBytes();

    /// The epoch of the last batch, or -1 when the log is empty and no epoch began.
    int lastEpoch();

    /// True when recovery or a read found damage below what was known to be durable. See [#damage()].
    boolean damaged();

    /// The first damaged offset; Long.MAX_VALUE when not damaged.
    long damagedFromOffset();

    /// Reads inside these ranges fail with [LogDamaged]; what is before and behind them is served. Ascending.
    List<DamagedRange> damage();

    /// Reads complete batches from one segment, starting with the batch that contains `fromOffset`. The slice ends
    /// before the first batch at or above `limitOffset`, and has at most `maxBytes`. If the first batch alone is
    /// larger, it is returned only with `atLeastOne`. The slice is empty at the end of the log. The caller must close
    /// it.
    ///
    /// Throws [LogDamaged] if `fromOffset` is in a damaged range, and `LogFailure` if the disk fails.
    ReadResult tryRead(long fromOffset, long limitOffset, int maxBytes, boolean atLeastOne);

    /// Like [#tryRead], for callers that need the data immediately and expect it to be there, such as coordinators
    /// and the metadata log. Throws [OffsetOutOfRange] if `fromOffset` is outside the log.
    default LogSlice read(long fromOffset, long limitOffset, int maxBytes, boolean atLeastOne) {
        return switch (tryRead(fromOffset, limitOffset, maxBytes, atLeastOne)) {
            case LogSlice slice -> slice;
            case ReadResult.OutOfRange(long start, long end) -> throw new OffsetOutOfRange(fromOffset, start, end);
        };
    }

    /// The first record at or after `timestampMs` among records below `limitOffset` (ListOffsets by timestamp).
    Optional<TimestampAndOffset> firstAtOrAfter(long timestampMs, long limitOffset);

    /// The record with the largest timestamp among those below `limitOffset` (ListOffsets, KIP-734).
    Optional<TimestampAndOffset> maxTimestamp(long limitOffset);

    /// The newest epoch not newer than `epoch`, and where it ends (KIP-101, KIP-279).
    EpochEnd endOf(int epoch);

    OptionalInt epochAt(long offset);

    /// For DescribeProducers: live producer ids of this partition.
    List<ActiveProducer> producers();

    record TimestampAndOffset(long timestampMs, long offset, int leaderEpoch) {}

    /// Whether the producer has written in a transaction that has not ended here.
    boolean isInTransaction(long producerId, short producerEpoch);

    /// The aborted transactions that readers of the committed records in [fromOffset, toOffset) have to know, in the
    /// order in which they ended; perhaps some more.
    List<AbortedTransaction> aborted(long fromOffset, long toOffset);
}
