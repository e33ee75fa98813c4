package io.chronik.admin.redrive;

import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.StandardOpenOption.DELETE_ON_CLOSE;
import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.UUID;

/// A set of any number of texts, of which it keeps only hashes of 122 bits. It is a hash table with linear probing,
/// which moves to a temporary file when it gets large. Not thread-safe.
final class FingerprintSet {
    private static final Cap HEAP_BYTES = Cap.of("redrive.returned.heap.bytes", 8 << 20, 1);
    private static final int SLOT_BYTES = 2 * Long.BYTES;

    /// A free slot begins with 0, which no UUID with a version does.
    private MemorySegment slots = MemorySegment.ofArray(new long[4]);

    private long count;

    boolean contains(String text) {
        return slots.get(JAVA_LONG, positionOf(fingerprint(text))) != 0;
    }

    void add(String text) {
        reserve(1);
        put(fingerprint(text));
        count++;
    }

    long sizeBytes() {
        return slots.byteSize();
    }

    /// Makes room, so that adding `more` texts cannot fail.
    void reserve(int more) {
        long neededBytes = 2 * (count + more) * SLOT_BYTES;
        if (neededBytes <= slots.byteSize()) return;
        MemorySegment old = slots;
        slots = allocate(2 * Long.highestOneBit(neededBytes - 1));
        for (long at = 0; at < old.byteSize(); at += SLOT_BYTES) if (old.get(JAVA_LONG, at) != 0) put(read(old, at));
    }

    private static UUID fingerprint(String text) {
        return UUID.nameUUIDFromBytes(text.getBytes(UTF_8));
    }

    private static UUID read(MemorySegment table, long at) {
        return new UUID(table.get(JAVA_LONG, at), table.get(JAVA_LONG, at + Long.BYTES));
    }

    private void put(UUID fingerprint) {
        long at = positionOf(fingerprint);
        slots.set(JAVA_LONG, at, fingerprint.getMostSignificantBits());
        slots.set(JAVA_LONG, at + Long.BYTES, fingerprint.getLeastSignificantBits());
    }

    /// The position of the fingerprint's slot, or of the free one that it would get.
    private long positionOf(UUID fingerprint) {
        long mask = slots.byteSize() - SLOT_BYTES;
        long at = fingerprint.getLeastSignificantBits() & mask;
        while (slots.get(JAVA_LONG, at) != 0 && !read(slots, at).equals(fingerprint)) at = (at + SLOT_BYTES) & mask;
        return at;
    }

    private static MemorySegment allocate(long sizeBytes) {
        if (HEAP_BYTES.limit(sizeBytes) == sizeBytes)
            return MemorySegment.ofArray(new long[(int) (sizeBytes / Long.BYTES)]);
        try (var file = FileChannel.open(Files.createTempFile("chronik-redrive", ""), READ, WRITE, DELETE_ON_CLOSE)) {
            // In a sparse file, a full disk would fail an access to the memory instead.
            ByteBuffer zeros = ByteBuffer.allocate(64 << 10);
            while (file.position() < sizeBytes) file.write(zeros.clear());
            return file.map(FileChannel.MapMode.READ_WRITE, 0, sizeBytes, Arena.ofAuto());
        } catch (IOException e) {
            throw new Failure(
                    "the redrive cannot write " + sizeBytes + " bytes to " + System.getProperty("java.io.tmpdir") + ": "
                            + e.getMessage() + "; make room there, or narrow the filter",
                    e);
        }
    }
}
