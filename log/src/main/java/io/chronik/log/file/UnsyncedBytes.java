package io.chronik.log.file;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A copy of what was last written to a segment's file, while that is little and not durable: the [CommitJournal] need
/// not read it back, which is a call for each log of a round. Immutable; null stands for none.
public final class UnsyncedBytes {
    public static final int MAX_BYTES = 4096;

    /// Where they are in the file.
    private final int position;

    private final byte[] bytes;

    private UnsyncedBytes(int position, byte[] bytes) {
        this.position = position;
        this.bytes = bytes;
    }

    /// After `written` went to `position` of the file. What was `before` stays only where it ends just there.
    static @Nullable UnsyncedBytes append(@Nullable UnsyncedBytes before, ByteBuffer written, int position) {
        byte[] kept = before != null && before.end() == position ? before.bytes : new byte[0];
        if (written.remaining() > MAX_BYTES - kept.length) return null;
        byte[] all = Arrays.copyOf(kept, kept.length + written.remaining());
        written.get(written.position(), all, kept.length, written.remaining());
        return new UnsyncedBytes(position - kept.length, all);
    }

    private int end() {
        return position + bytes.length;
    }

    /// What is left when the file is durable below `durableTo`.
    @Nullable
    UnsyncedBytes behind(int durableTo) {
        if (durableTo <= position) return this;
        if (durableTo >= end()) return null;
        return new UnsyncedBytes(durableTo, Arrays.copyOfRange(bytes, durableTo - position, bytes.length));
    }

    /// Puts [from, to) of the file into `target`; or nothing, when not all of it is here.
    boolean copy(int from, int to, ByteBuffer target) {
        if (from < position || to > end()) return false;
        target.put(bytes, from - position, to - from);
        return true;
    }
}
