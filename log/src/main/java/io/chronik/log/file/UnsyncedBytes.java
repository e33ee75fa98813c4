package io.chronik.log.file;

import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// A copy of the last few bytes of a segment file that are not durable yet. It saves the commit journal one read
/// system call per log in each group commit. Immutable; null means that there is no copy.
public final class UnsyncedBytes {
    public static final int MAX_BYTES = 4096;

    /// The file position of the first byte.
    private final int position;

    private final byte[] bytes;

    private UnsyncedBytes(int position, byte[] bytes) {
        this.position = position;
        this.bytes = bytes;
    }

    /// The copy after `written` was written at `position`. `before` is included only if it ends exactly there.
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

    /// The part that is left once the file is durable below `durableTo`.
    @Nullable
    UnsyncedBytes behind(int durableTo) {
        if (durableTo <= position) return this;
        if (durableTo >= end()) return null;
        return new UnsyncedBytes(durableTo, Arrays.copyOfRange(bytes, durableTo - position, bytes.length));
    }

    /// Copies [from, to) of the file into `target`. Returns false, and copies nothing, unless the whole range is
    /// here.
    boolean copy(int from, int to, ByteBuffer target) {
        if (from < position || to > end()) return false;
        target.put(bytes, from - position, to - from);
        return true;
    }
}
