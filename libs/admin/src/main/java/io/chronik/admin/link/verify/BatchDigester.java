package io.chronik.admin.link.verify;

import io.chronik.admin.link.verify.RecordDigest.Visibility;
import io.chronik.admin.record.CommittedBatches;
import io.chronik.admin.record.PartitionSource;
import io.chronik.protocol.Failure;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.record.TimestampType;
import org.apache.kafka.common.record.internal.DefaultRecordBatch;
import org.apache.kafka.common.record.internal.MutableRecordBatch;
import org.apache.kafka.common.utils.internals.BufferSupplier;
import org.apache.kafka.common.utils.internals.ByteUtils;

/// Turns the batches of one fetch response into digests. It must compare records of any size within a node's memory,
/// so it streams each through a small buffer, where a `BatchDecoder` would hold it whole.
final class BatchDigester {
    /// Bounds a chunk to about 2 MB on the wire.
    static final int MAX_RECORDS = 50_000;

    private final List<RecordDigest> digests = new ArrayList<>();
    private final byte[] buffer = new byte[8 << 10];
    private final long from;
    private final long end;

    private BatchDigester(long from, long end) {
        this.from = from;
        this.end = end;
    }

    /// The records in `[from, end)`. `isStable` says that the batches were fetched with `read_committed`.
    static ClusterReader.Chunk digest(PartitionSource.Chunk fetched, boolean isStable, long from, long end) {
        BatchDigester digester = new BatchDigester(Math.max(from, fetched.startOffset()), end);
        CommittedBatches committed = new CommittedBatches(fetched.aborted());
        long next = end;
        for (MutableRecordBatch any : fetched.batches().batches()) {
            if (!(any instanceof DefaultRecordBatch batch))
                throw new Failure("offset " + any.lastOffset() + " has a message format older than Kafka 0.11");
            Visibility decided = committed.isAborted(batch) ? Visibility.ABORTED : Visibility.VISIBLE;
            next = Math.min(end, digester.add(batch, isStable ? decided : Visibility.UNDECIDED));
            if (next == end || digester.digests.size() == MAX_RECORDS) break;
        }
        return new ClusterReader.Chunk(fetched.startOffset(), Math.max(next, from + 1), digester.digests);
    }

    /// Returns the offset to continue at.
    private long add(DefaultRecordBatch batch, Visibility visibility) {
        if (batch.isControlBatch() || batch.countOrNull() <= 0) return batch.nextOffset();
        try (InputStream in = new BufferedInputStream(batch.recordInputStream(BufferSupplier.NO_CACHING))) {
            batch.ensureValid();
            for (int left = batch.countOrNull(); left > 0; left--) {
                RecordDigest record = next(in, batch, visibility);
                if (record.offset() >= from && record.offset() < end) digests.add(record);
                if (digests.size() == MAX_RECORDS) return record.offset() + 1;
            }
            return batch.nextOffset();
        } catch (IOException | KafkaException | IllegalArgumentException e) {
            throw new Failure("the batch at offset " + batch.baseOffset() + " is corrupt");
        }
    }

    ///     length | attributes 1 | timestamp delta | offset delta | key length, key | value length, value | headers
    private RecordDigest next(InputStream in, DefaultRecordBatch batch, Visibility visibility) throws IOException {
        long left = ByteUtils.readVarint(in);
        in.skipNBytes(1);
        long timestampDelta = ByteUtils.readVarlong(in);
        int offsetDelta = ByteUtils.readVarint(in);
        int keyBytes = ByteUtils.readVarint(in);
        long key = checksum(in, keyBytes);
        int valueBytes = ByteUtils.readVarint(in);
        long value = checksum(in, valueBytes);
        left -= 1L + ByteUtils.sizeOfVarlong(timestampDelta) + ByteUtils.sizeOfVarint(offsetDelta);
        left -= fieldBytes(keyBytes) + fieldBytes(valueBytes);
        if (left < 1) throw new EOFException();
        long timestamp = batch.timestampType() == TimestampType.LOG_APPEND_TIME
                ? batch.maxTimestamp()
                : batch.baseTimestamp() + timestampDelta;
        return new RecordDigest(
                batch.baseOffset() + offsetDelta, timestamp, key, value, checksum(in, (int) left), visibility);
    }

    private static long fieldBytes(int length) {
        return (long) ByteUtils.sizeOfVarint(length) + Math.max(0, length);
    }

    private long checksum(InputStream in, int length) throws IOException {
        if (length < 0) return RecordDigest.NULL;
        CRC32C crc = new CRC32C();
        for (int left = length; left > 0; ) {
            int count = in.read(buffer, 0, Math.min(left, buffer.length));
            if (count < 0) throw new EOFException();
            crc.update(buffer, 0, count);
            left -= count;
        }
        return ((long) length << Integer.SIZE) | crc.getValue();
    }
}
