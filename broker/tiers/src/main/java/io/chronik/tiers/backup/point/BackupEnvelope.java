package io.chronik.tiers.backup.point;

import io.chronik.objectstore.StoreFailure;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/// The frame of every object under `backups/`:
///
///     magic int32 | version int16 | body | crc int32
///     crc: CRC-32C of everything before it.
final class BackupEnvelope {
    private static final short VERSION = 1;
    private static final int HEADER_BYTES = Integer.BYTES + Short.BYTES;

    private BackupEnvelope() {}

    static byte[] wrap(int magic, byte[] body) {
        ByteBuffer out = ByteBuffer.allocate(HEADER_BYTES + body.length + Integer.BYTES);
        out.putInt(magic).putShort(VERSION).put(body);
        return out.putInt(crc(out.array(), out.position())).array();
    }

    /// @param name of the object, for error messages
    static ByteBuffer unwrap(int magic, byte[] bytes, String name) {
        int end = bytes.length - Integer.BYTES;
        if (end < HEADER_BYTES) throw damaged(name, "it has only " + bytes.length + " bytes");
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (in.getInt() != magic) throw damaged(name, "it is not an object of a backup");
        if (in.getInt(end) != crc(bytes, end)) throw damaged(name, "its checksum does not match");
        short version = in.getShort();
        if (version != VERSION) {
            throw new BackupFailure(name + " has format version " + version + "; use a newer release of Chronik");
        }
        return in.limit(end).slice();
    }

    static StoreFailure damaged(String name, String why) {
        return new StoreFailure(StoreFailure.Kind.DAMAGED_OBJECT, name + " is damaged: " + why);
    }

    private static int crc(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
