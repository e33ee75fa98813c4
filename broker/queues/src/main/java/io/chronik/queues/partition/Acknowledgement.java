package io.chronik.queues.partition;

import java.util.List;

/// An acknowledgement batch, as a client sent it. Both offsets are inclusive.
///
/// @param types one for all offsets, or one for each
public record Acknowledgement(long firstOffset, long lastOffset, List<Byte> types) {
    public static final byte GAP = 0;
    public static final byte ACCEPT = 1;
    public static final byte RELEASE = 2;
    public static final byte REJECT = 3;
    public static final byte RENEW = 4;

    public static Acknowledgement of(long firstOffset, long lastOffset, byte type) {
        return new Acknowledgement(firstOffset, lastOffset, List.of(type));
    }

    byte typeAt(long offset) {
        return types.get(types.size() == 1 ? 0 : (int) (offset - firstOffset));
    }

    Acknowledgement slice(long first, long last) {
        return new Acknowledgement(
                first,
                last,
                types.size() == 1 ? types : types.subList((int) (first - firstOffset), (int) (last - firstOffset) + 1));
    }

    /// The last offset up to which all offsets from `offset` on have the same type.
    long lastOffsetOfType(long offset) {
        if (types.size() == 1) return lastOffset;
        byte type = typeAt(offset);
        long last = offset;
        while (last < lastOffset && typeAt(last + 1) == type) last++;
        return last;
    }
}
