package io.chronik.log.producer;

import io.chronik.log.producer.ProducerEntry.Batch;
import java.nio.ByteBuffer;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;
import org.apache.kafka.common.utils.internals.ByteUtils;

/// An immutable list of producer entries, each packed into about a fifth of the heap that its objects take. The numbers
/// are varints, and those of a batch are relative to the batch before it. This form is never stored.
final class PackedProducers extends AbstractList<ProducerEntry> implements RandomAccess {
    private static final Batch ORIGIN = new Batch(0, 0, 0, 0, 0);
    private static final int HEAD_BYTES = 64;
    private static final int BATCH_BYTES = 40;

    private final List<byte[]> entries;

    PackedProducers(List<byte[]> entries) {
        this.entries = List.copyOf(entries);
    }

    static PackedProducers copyOf(List<ProducerEntry> entries) {
        return entries instanceof PackedProducers packed
                ? packed
                : new PackedProducers(
                        entries.stream().map(PackedProducers::pack).toList());
    }

    @Override
    public ProducerEntry get(int index) {
        return unpack(entries.get(index));
    }

    @Override
    public int size() {
        return entries.size();
    }

    static byte[] pack(ProducerEntry entry) {
        ByteBuffer out = ByteBuffer.allocate(HEAD_BYTES + entry.batches().size() * BATCH_BYTES);
        ByteUtils.writeVarlong(entry.updatedMs(), out);
        ByteUtils.writeVarlong(entry.producerId(), out);
        ByteUtils.writeVarint(entry.epoch(), out);
        ByteUtils.writeVarint(entry.transactions().coordinatorEpoch(), out);
        ByteUtils.writeVarlong(entry.transactions().endedAt(), out);
        ProducerEntry.Open open = entry.open();
        ByteUtils.writeVarlong(open == null ? -1 : open.firstOffset(), out);
        if (open != null) ByteUtils.writeVarlong(open.sinceMs(), out);
        ByteUtils.writeVarint(entry.batches().size(), out);
        Batch before = ORIGIN;
        for (Batch batch : entry.batches()) {
            int span = batch.lastSequence() - batch.firstSequence();
            ByteUtils.writeVarint(batch.firstSequence() - before.lastSequence(), out);
            ByteUtils.writeVarint(span, out);
            ByteUtils.writeVarlong(batch.baseOffset() - before.lastOffset(), out);
            ByteUtils.writeVarlong(batch.lastOffset() - batch.baseOffset() - span, out);
            ByteUtils.writeVarlong(batch.timestampMs() - before.timestampMs(), out);
            before = batch;
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    static long updatedMs(byte[] packed) {
        return ByteUtils.readVarlong(ByteBuffer.wrap(packed));
    }

    static ProducerEntry unpack(byte[] packed) {
        ByteBuffer in = ByteBuffer.wrap(packed);
        long updatedMs = ByteUtils.readVarlong(in);
        long producerId = ByteUtils.readVarlong(in);
        short epoch = (short) ByteUtils.readVarint(in);
        int coordinatorEpoch = ByteUtils.readVarint(in);
        long endedAt = ByteUtils.readVarlong(in);
        long openOffset = ByteUtils.readVarlong(in);
        var open = openOffset < 0 ? null : new ProducerEntry.Open(openOffset, ByteUtils.readVarlong(in));
        Batch[] batches = new Batch[ByteUtils.readVarint(in)];
        for (int i = 0; i < batches.length; i++) batches[i] = readBatch(in, i == 0 ? ORIGIN : batches[i - 1]);
        return new ProducerEntry(
                producerId,
                epoch,
                updatedMs,
                List.of(batches),
                new ProducerEntry.Transactions(coordinatorEpoch, endedAt, open));
    }

    private static Batch readBatch(ByteBuffer in, Batch before) {
        int firstSequence = before.lastSequence() + ByteUtils.readVarint(in);
        int span = ByteUtils.readVarint(in);
        long baseOffset = before.lastOffset() + ByteUtils.readVarlong(in);
        long lastOffset = baseOffset + span + ByteUtils.readVarlong(in);
        return new Batch(
                firstSequence,
                firstSequence + span,
                baseOffset,
                lastOffset,
                before.timestampMs() + ByteUtils.readVarlong(in));
    }
}
