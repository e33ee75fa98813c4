package io.chronik.queues.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;

/// The records of the ledger's topic, one for each [LedgerPage]. A tombstone deletes the page.
///
///     key:   version int16 | source topic id | partition int32 | dead-letter topic id | partition int32
///            | first offset int64 | group id as UTF-8
///     value: version int16 | leader epoch int32 | runs
final class LedgerCodec {
    private static final short VERSION = 0;
    private static final int FIXED_KEY_BYTES = 2 + 16 + 4 + 16 + 4 + 8;

    private LedgerCodec() {}

    static SimpleRecord encode(Ledger.Change change, long nowMs) {
        byte[] group = change.queue().groupId().getBytes(UTF_8);
        ByteBuffer key = ByteBuffer.allocate(FIXED_KEY_BYTES + group.length).putShort(VERSION);
        put(key, change.queue().topicId()).putInt(change.queue().partition());
        put(key, change.start().topicId()).putInt(change.start().partition());
        key.putLong(change.start().offset()).put(group);
        LedgerPage page = change.page();
        byte[] value = page == null
                ? null
                : ByteBuffer.allocate(2 + 4 + page.sizeBytes())
                        .putShort(VERSION)
                        .putInt(page.leaderEpoch())
                        .put(page.runs())
                        .array();
        return new SimpleRecord(nowMs, key.array(), value);
    }

    /// @throws IllegalArgumentException if the record is malformed, or of a later release
    static Ledger.Change decode(@Nullable ByteBuffer key, @Nullable ByteBuffer value) {
        if (key == null) throw new IllegalArgumentException("a record has no key");
        try {
            checkVersion(key);
            Uuid topicId = new Uuid(key.getLong(), key.getLong());
            int partition = key.getInt();
            LetterId start = new LetterId(new Uuid(key.getLong(), key.getLong()), key.getInt(), key.getLong());
            QueueId queue = new QueueId(new String(rest(key), UTF_8), topicId, partition);
            if (value == null) return new Ledger.Change(queue, start, null);
            checkVersion(value);
            int leaderEpoch = value.getInt();
            return new Ledger.Change(queue, start, new LedgerPage(rest(value), leaderEpoch));
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a record is truncated", e);
        }
    }

    private static ByteBuffer put(ByteBuffer target, Uuid id) {
        return target.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    private static void checkVersion(ByteBuffer in) {
        short version = in.getShort();
        if (version != VERSION) throw new IllegalArgumentException("a record has the unknown version " + version);
    }

    private static byte[] rest(ByteBuffer in) {
        byte[] bytes = new byte[in.remaining()];
        in.get(bytes);
        return bytes;
    }
}
