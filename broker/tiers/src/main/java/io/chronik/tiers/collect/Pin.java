package io.chronik.tiers.collect;

import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreFailure;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.CRC32C;

/// The objects that a cluster needs in a store that it does not own, because it was restored from there. The owner's
/// collector keeps them.
///
///     pins/CLUSTER_ID: magic int32 | version int16 | count int32 | id int64 * count | CRC-32C of all before, int32
///
/// @param objects how many objects the cluster needs, going by the size of the pin
public record Pin(String clusterId, long objects) {
    static final String PREFIX = "pins/";

    private static final int MAGIC = 0x43_50_49_4e;
    private static final short VERSION = 1;
    private static final int FRAME_BYTES = 14;

    /// The pins in `store`.
    public static CompletableFuture<List<Pin>> list(ObjectStore store) {
        return store.listAll(PREFIX)
                .thenApply(entries -> entries.stream()
                        .map(entry -> new Pin(
                                entry.key().substring(PREFIX.length()),
                                Math.max(0, entry.sizeBytes() - FRAME_BYTES) / Long.BYTES))
                        .toList());
    }

    public static String key(String clusterId) {
        return PREFIX + clusterId;
    }

    static byte[] encode(long[] ids) {
        ByteBuffer out = ByteBuffer.allocate(FRAME_BYTES + ids.length * Long.BYTES);
        out.putInt(MAGIC).putShort(VERSION).putInt(ids.length);
        for (long id : ids) out.putLong(id);
        return out.putInt(checksum(out.array())).array();
    }

    /// @throws StoreFailure if the object is damaged or of a later release
    static long[] decode(byte[] bytes, String key) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (bytes.length < FRAME_BYTES || in.getInt() != MAGIC) throw damaged(key, "it is not a pin");
        if (in.getInt(bytes.length - Integer.BYTES) != checksum(bytes)) throw damaged(key, "its checksum is wrong");
        short version = in.getShort();
        if (version != VERSION) throw damaged(key, "it has version " + version + ", which needs a later release");
        int count = in.getInt();
        if ((long) count * Long.BYTES != bytes.length - FRAME_BYTES) throw damaged(key, "its length is wrong");
        long[] ids = new long[count];
        in.asLongBuffer().get(ids);
        return ids;
    }

    private static int checksum(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, bytes.length - Integer.BYTES);
        return (int) crc.getValue();
    }

    private static StoreFailure damaged(String key, String why) {
        return new StoreFailure(
                StoreFailure.Kind.DAMAGED_OBJECT,
                "Cannot read " + key + ": " + why + ". If that cluster is gone, run `chronik storage pins --remove`.");
    }
}
