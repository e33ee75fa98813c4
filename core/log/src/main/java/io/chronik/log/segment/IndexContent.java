package io.chronik.log.segment;

import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// One index as the bytes of its file. Entries are only ever added, so each is checksummed once and written once.
/// An index of a full segment has megabytes, and every checkpoint needs both. Thread-safe.
final class IndexContent {
    /// Serializes the entries [from, to).
    interface Entries {
        void writeTo(ByteBuffer target, int from, int to);
    }

    private final Entries entries;
    private final int entryBytes;
    private final CRC32C crc = new CRC32C();
    private int checksummed;
    private volatile int written;

    IndexContent(Entries entries, int entryBytes) {
        this.entries = entries;
        this.entryBytes = entryBytes;
    }

    int entryBytes() {
        return entryBytes;
    }

    ByteBuffer bytes(int from, int to) {
        ByteBuffer bytes = ByteBuffer.allocate((to - from) * entryBytes);
        entries.writeTo(bytes, from, to);
        return bytes.flip();
    }

    /// The CRC-32C of the first `count` entries. `count` must not decrease from call to call.
    synchronized int checksum(int count) {
        crc.update(bytes(checksummed, count));
        checksummed = count;
        return (int) crc.getValue();
    }

    /// How many entries this process has written to the file.
    int written() {
        return written;
    }

    void onWritten(int count) {
        written = count;
    }
}
