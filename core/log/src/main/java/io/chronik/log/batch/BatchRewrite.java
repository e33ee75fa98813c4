package io.chronik.log.batch;

import io.chronik.log.batch.RecordCursor.Caps;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.WritableByteChannel;
import java.util.BitSet;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.ByteUtils;

/// Rewrites a batch with a subset of its records, keeping their offsets and the compression type. Records are
/// streamed as raw bytes, so none is ever fully in memory, and any record that was accepted can be written again.
public final class BatchRewrite {
    /// A rewritten batch can be larger than the original if the producer compressed it better. The limit is four
    /// times the original size, and at least this.
    private static final int MIN_LIMIT_BYTES = 64 << 20;

    private BatchRewrite() {}

    /// Keeps the records whose indexes are in `kept`. Their timestamps do not change, but are encoded relative to
    /// `baseTimestamp`. The CRC is not set.
    public static ByteBuffer keeping(BitSet kept, ByteBuffer batch, long baseTimestamp) throws IOException {
        int size = batch.limit();
        BoundedOutput output =
                new BoundedOutput(size, (int) Math.min(Integer.MAX_VALUE, Math.max(MIN_LIMIT_BYTES, 4L * size)));
        output.write(batch.slice(0, BatchHeader.SIZE));
        CompressionType type = CompressionType.forId(BatchHeader.compressionId(batch, 0));
        try (RecordBytes records = RecordBytes.of(batch, 0, Caps.NONE);
                DataOutputStream target = new DataOutputStream(
                        Compression.of(type).build().wrapForOutput(output, BatchHeader.CURRENT_MAGIC))) {
            long shift = BatchHeader.baseTimestamp(batch, 0) - baseTimestamp;
            WritableByteChannel channel = Channels.newChannel(target);
            RecordBytes.Sink sink = (source, at, length) -> channel.write(source.slice(at, length));
            int count = BatchHeader.recordCount(batch, 0);
            for (int i = 0; i < count; i++) {
                int length = records.varint();
                if (kept.get(i)) copy(records, length, shift, target, sink);
                else records.skip(length);
            }
        }
        if (output.isOver())
            throw new IOException("a batch of " + size + " bytes grows too large when it is rewritten");
        ByteBuffer written = output.buffer().flip();
        BatchHeader.describe(written, 0, written.limit(), type.id);
        BatchHeader.setRecordCount(written, 0, kept.cardinality());
        return written;
    }

    private static void copy(
            RecordBytes records, int length, long shift, DataOutputStream target, RecordBytes.Sink sink)
            throws IOException {
        long start = records.position();
        byte attributes = records.next();
        long timestampDelta = records.varlong() + shift;
        int rest = (int) (length - (records.position() - start));
        ByteUtils.writeVarint(1 + ByteUtils.sizeOfVarlong(timestampDelta) + rest, target);
        target.writeByte(attributes);
        ByteUtils.writeVarlong(timestampDelta, target);
        records.copy(rest, sink);
    }

    /// The batch without its records. The header still carries the offsets and sequence numbers.
    public static ByteBuffer emptied(ByteBuffer batch) {
        ByteBuffer header = ByteBuffer.allocate(BatchHeader.SIZE)
                .put(batch.slice(0, BatchHeader.SIZE))
                .flip();
        BatchHeader.describe(header, 0, BatchHeader.SIZE, CompressionType.NONE.id);
        BatchHeader.setRecordCount(header, 0, 0);
        BatchHeader.stamp(header, 0, BatchHeader.isLogAppendTime(batch, 0), BatchHeader.maxTimestamp(batch, 0));
        return header;
    }

    /// An empty batch with the offsets, the leader epoch and the time of `batch`. It can stay for ever, because it
    /// brings back no expired producer, and needs no marker.
    public static ByteBuffer withoutProducer(ByteBuffer batch) {
        if (!BatchHeader.hasProducerId(batch, 0)) return emptied(batch);
        ByteBuffer header = GapBatch.of(
                BatchHeader.baseOffset(batch, 0),
                BatchHeader.lastOffset(batch, 0) + 1,
                BatchHeader.leaderEpoch(batch, 0));
        // Without a time it would pass for skipped records.
        BatchHeader.stamp(header, 0, false, Math.max(0, BatchHeader.maxTimestamp(batch, 0)));
        return header;
    }
}
