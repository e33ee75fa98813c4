package io.chronik.queues.redrive;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.queues.partition.stored.LetterId;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// The records of the ledger's topic, one for each [LedgerPage]. A tombstone deletes the page.
///
///     key:   version int16 | source topic id | partition int32 | dead-letter topic id | partition int32
///            | first offset int64 | group id as UTF-8
///     value: version int16 | leader epoch int32 | from version 1: letter epoch int32 | runs
final class LedgerCodec {
    private static final short VERSION = 0;
    private static final short WITH_LETTER_EPOCH = 1;
    private static final int FIXED_KEY_BYTES = 2 + 16 + 4 + 16 + 4 + 8;

    private LedgerCodec() {}

    static SimpleRecord encode(Ledger.Change change, long nowMs) {
        byte[] group = change.queue().groupId().getBytes(UTF_8);
        ByteBuffer key = ByteBuffer.allocate(FIXED_KEY_BYTES + group.length).putShort(VERSION);
        put(key, change.queue().topicId()).putInt(change.queue().partition());
        put(key, change.start().topicId()).putInt(change.start().partition());
        key.putLong(change.start().offset()).put(group);
        LedgerPage page = change.page();
        return new SimpleRecord(nowMs, key.array(), page == null ? null : encode(page));
    }

    private static byte[] encode(LedgerPage page) {
        boolean hasEpoch = page.letterEpoch() != LedgerPage.NO_EPOCH;
        ByteBuffer value = ByteBuffer.allocate(2 + (hasEpoch ? 8 : 4) + page.sizeBytes())
                .putShort(hasEpoch ? WITH_LETTER_EPOCH : VERSION)
                .putInt(page.leaderEpoch());
        if (hasEpoch) value.putInt(page.letterEpoch());
        return value.put(page.runs()).array();
    }

    /// @throws IllegalArgumentException if the record is malformed, or of a later release
    static Ledger.Change decode(@Nullable ByteBuffer key, @Nullable ByteBuffer value) {
        if (key == null) throw new IllegalArgumentException("a record has no key");
        try {
            var _ = version(key, VERSION);
            Uuid topicId = new Uuid(key.getLong(), key.getLong());
            int partition = key.getInt();
            LetterId start = new LetterId(new Uuid(key.getLong(), key.getLong()), key.getInt(), key.getLong());
            QueueId queue = new QueueId(new String(Utils.toArray(key), UTF_8), topicId, partition);
            if (value == null) return new Ledger.Change(queue, start, null);
            short version = version(value, WITH_LETTER_EPOCH);
            int leaderEpoch = value.getInt();
            int letterEpoch = version == VERSION ? LedgerPage.NO_EPOCH : value.getInt();
            return new Ledger.Change(queue, start, new LedgerPage(Utils.toArray(value), leaderEpoch, letterEpoch));
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("a record is truncated", e);
        }
    }

    private static ByteBuffer put(ByteBuffer target, Uuid id) {
        return target.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits());
    }

    private static short version(ByteBuffer in, short newest) {
        short version = in.getShort();
        if (version < 0 || version > newest)
            throw new IllegalArgumentException("a record has the unknown version " + version);
        return version;
    }
}
