package io.chronik.tiers.format;

import io.chronik.log.batch.BatchHeader;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.objectstore.StoreFailure;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.function.Function;

/// What surrounds an index, a page and a manifest.
///
///     magic int32 | version int16 | body | crc int32
///
/// crc is the CRC-32C of everything before it.
enum ObjectEnvelope {
    INDEX(0x43484958, "segment index"),
    PAGE(0x43485047, "manifest page"),
    MANIFEST(0x43484d46, "manifest");

    private static final short VERSION = 1;
    private static final int HEAD_BYTES = Integer.BYTES + Short.BYTES;

    private final int magic;
    private final String noun;

    ObjectEnvelope(int magic, String noun) {
        this.magic = magic;
        this.noun = noun;
    }

    /// Returns a buffer with the head written, and room for up to `bodyBytes`.
    ByteBuffer begin(int bodyBytes) {
        return ByteBuffer.allocate(HEAD_BYTES + bodyBytes + Integer.BYTES)
                .putInt(magic)
                .putShort(VERSION);
    }

    static byte[] end(ByteBuffer out) {
        out.putInt(BatchHeader.checksum(out, 0, out.position()));
        byte[] bytes = new byte[out.position()];
        out.get(0, bytes);
        return bytes;
    }

    /// `body` rejects what it reads by throwing `IllegalArgumentException`.
    <T> T decode(byte[] bytes, ObjectAddress address, Function<ByteBuffer, T> body) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        int end = bytes.length - Integer.BYTES;
        try {
            require(end >= HEAD_BYTES, "it is too short");
            require(in.getInt() == magic, "it is something else");
            require(in.getInt(end) == BatchHeader.checksum(in, 0, end), "its checksum is wrong");
            short version = in.getShort();
            require(version == VERSION, "it has format version " + version + ", which needs a newer Chronik");
            T decoded = body.apply(in.limit(end));
            require(!in.hasRemaining(), "it has bytes after its end");
            return decoded;
        } catch (BufferUnderflowException cut) {
            throw damaged(address, "it ends early");
        } catch (IllegalArgumentException invalid) {
            throw damaged(address, String.valueOf(invalid.getMessage()));
        }
    }

    StoreFailure damaged(ObjectAddress address, String why) {
        return new StoreFailure(
                StoreFailure.Kind.DAMAGED_OBJECT,
                "Cannot read the " + noun + " in " + address.url() + "/" + address.key() + ": " + why + ".");
    }

    /// Reads the number of entries that follow, each of which has at least `entryBytes`.
    static int count(ByteBuffer in, int entryBytes) {
        int count = in.getInt();
        require(count >= 0 && count <= in.remaining() / entryBytes, "a count exceeds its size");
        return count;
    }

    static void require(boolean holds, String otherwise) {
        if (!holds) throw new IllegalArgumentException(otherwise);
    }
}
