package io.chronik.log.producer;

import io.chronik.log.producer.ProducerEntry.Batch;
import java.util.AbstractList;
import java.util.Arrays;
import java.util.List;
import java.util.RandomAccess;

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
        Varints out = new Varints(new byte[HEAD_BYTES + entry.batches().size() * BATCH_BYTES]);
        out.put(entry.updatedMs());
        out.put(entry.producerId());
        out.put(entry.epoch());
        out.put(entry.transactions().coordinatorEpoch());
        out.put(entry.transactions().endedAt());
        ProducerEntry.Open open = entry.open();
        out.put(open == null ? -1 : open.firstOffset());
        if (open != null) out.put(open.sinceMs());
        out.put(entry.batches().size());
        Batch before = ORIGIN;
        for (Batch batch : entry.batches()) {
            int span = batch.lastSequence() - batch.firstSequence();
            out.put(batch.firstSequence() - before.lastSequence());
            out.put(span);
            out.put(batch.baseOffset() - before.lastOffset());
            out.put(batch.lastOffset() - batch.baseOffset() - span);
            out.put(batch.timestampMs() - before.timestampMs());
            before = batch;
        }
        return Arrays.copyOf(out.bytes, out.at);
    }

    static long updatedMs(byte[] packed) {
        return new Varints(packed).get();
    }

    static ProducerEntry unpack(byte[] packed) {
        Varints in = new Varints(packed);
        long updatedMs = in.get();
        long producerId = in.get();
        short epoch = (short) in.get();
        int coordinatorEpoch = (int) in.get();
        long endedAt = in.get();
        long openOffset = in.get();
        var open = openOffset < 0 ? null : new ProducerEntry.Open(openOffset, in.get());
        Batch[] batches = new Batch[(int) in.get()];
        for (int i = 0; i < batches.length; i++) batches[i] = readBatch(in, i == 0 ? ORIGIN : batches[i - 1]);
        return new ProducerEntry(
                producerId,
                epoch,
                updatedMs,
                List.of(batches),
                new ProducerEntry.Transactions(coordinatorEpoch, endedAt, open));
    }

    private static Batch readBatch(Varints in, Batch before) {
        int firstSequence = before.lastSequence() + (int) in.get();
        int span = (int) in.get();
        long baseOffset = before.lastOffset() + in.get();
        long lastOffset = baseOffset + span + in.get();
        return new Batch(firstSequence, firstSequence + span, baseOffset, lastOffset, before.timestampMs() + in.get());
    }

    /// Zigzag varints in an array. With many producers, each append packs and unpacks an entry, and a `ByteBuffer`
    /// would take most of that time.
    private static final class Varints {
        final byte[] bytes;
        int at;

        Varints(byte[] bytes) {
            this.bytes = bytes;
        }

        void put(long value) {
            long rest = value << 1 ^ value >> 63;
            for (; (rest & ~0x7fL) != 0; rest >>>= 7) bytes[at++] = (byte) (rest | 0x80);
            bytes[at++] = (byte) rest;
        }

        long get() {
            long raw = 0;
            int shift = 0;
            byte next;
            do {
                next = bytes[at++];
                raw |= (next & 0x7fL) << shift;
                shift += 7;
            } while (next < 0);
            return raw >>> 1 ^ -(raw & 1);
        }
    }
}
