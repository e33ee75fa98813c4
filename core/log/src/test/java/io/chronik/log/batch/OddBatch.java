package io.chronik.log.batch;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.CompressionType;
import org.apache.kafka.common.utils.internals.ByteBufferOutputStream;
import org.jspecify.annotations.Nullable;

/// A batch byte by byte, with a right checksum: whatever a client can send, which Kafka's own builder would not write.
public final class OddBatch {
    /// Stands for a field that is null.
    public static final byte[] NULL = {};

    private final ByteArrayOutputStream records = new ByteArrayOutputStream();
    private int count;
    private long baseTimestamp;
    private int attributes;
    private long producerId = -1;
    private int producerEpoch = -1;
    private int sequence = -1;

    public static OddBatch at(long baseTimestamp) {
        OddBatch batch = new OddBatch();
        batch.baseTimestamp = baseTimestamp;
        return batch;
    }

    /// A record of key and value at the base timestamp, with the right offset.
    public OddBatch record(byte @Nullable [] key, byte @Nullable [] value) {
        return record(0, 0, count, key == null ? NULL : key, value == null ? NULL : value);
    }

    public OddBatch record(int recordAttributes, long timestampDelta, int offsetDelta, byte[]... fields) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.write(recordAttributes);
        varlong(body, timestampDelta);
        varlong(body, offsetDelta);
        for (int i = 0; i < fields.length; i++) {
            if (i == 2) varlong(body, (fields.length - 2) / 2);
            field(body, fields[i]);
        }
        if (fields.length == 2) varlong(body, 0);
        field(records, body.toByteArray());
        count++;
        return this;
    }

    /// Bytes that need not be a record, although the batch counts one.
    OddBatch bytes(int... bytes) {
        for (int each : bytes) records.write(each);
        count++;
        return this;
    }

    OddBatch attributes(int set) {
        attributes = set;
        return this;
    }

    public OddBatch producer(long id, int epoch, int firstSequence) {
        producerId = id;
        producerEpoch = epoch;
        sequence = firstSequence;
        return this;
    }

    public ByteBuffer build(CompressionType type) {
        ByteBufferOutputStream body = new ByteBufferOutputStream(512);
        try (OutputStream compressed = Compression.of(type).build().wrapForOutput(body, (byte) 2)) {
            records.writeTo(compressed);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        ByteBuffer bytes = body.buffer().flip();
        ByteBuffer batch = ByteBuffer.allocate(BatchHeader.SIZE + bytes.remaining());
        batch.putLong(0).putInt(batch.capacity() - BatchHeader.LENGTH_END).putInt(-1);
        batch.put((byte) 2).putInt(0).putShort((short) (attributes | type.id)).putInt(count - 1);
        batch.putLong(baseTimestamp).putLong(baseTimestamp);
        batch.putLong(producerId).putShort((short) producerEpoch).putInt(sequence);
        return sealed(batch.putInt(count).put(bytes).flip());
    }

    /// With the checksum of what it holds now.
    static ByteBuffer sealed(ByteBuffer batch) {
        return batch.putInt(17, BatchHeader.checksum(batch, 21, batch.limit()));
    }

    @SuppressWarnings("ReferenceEquality") // An empty field is not a null one.
    private static void field(ByteArrayOutputStream target, byte[] bytes) {
        varlong(target, bytes == NULL ? -1 : bytes.length);
        target.writeBytes(bytes);
    }

    private static void varlong(ByteArrayOutputStream target, long value) {
        long rest = (value << 1) ^ (value >> 63);
        for (; (rest & ~0x7fL) != 0; rest >>>= 7) target.write((int) ((rest & 0x7f) | 0x80));
        target.write((int) rest);
    }
}
