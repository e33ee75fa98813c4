package io.chronik.sql.table.json;

/// Unquotes strings, and remembers short ones, because a column often has only a few values. Callers must not change
/// the results. Not thread-safe.
public final class RecentStrings {
    private static final int MAX_BYTES = 2 * Long.BYTES;
    private static final int SLOT_BITS = 8;

    /// For each slot, the bytes of a string with its quotes, padded with zeros.
    private final long[] keys = new long[2 << SLOT_BITS];

    private final byte[][] texts = new byte[1 << SLOT_BITS][];

    /// See [JsonStrings#unquote].
    public byte[] unquote(byte[] in, int start, int end) {
        int length = end - start;
        if (length > MAX_BYTES || start > in.length - MAX_BYTES) return JsonStrings.unquote(in, start, end);
        long low = JsonScanner.word(in, start) & MemberPositions.mask(length);
        long high = JsonScanner.word(in, start + Long.BYTES) & MemberPositions.mask(length - Long.BYTES);
        int slot = (int) (((low + high) * 0x9E3779B97F4A7C15L) >>> (Long.SIZE - SLOT_BITS));
        if (keys[2 * slot] != low || keys[2 * slot + 1] != high) {
            keys[2 * slot] = low;
            keys[2 * slot + 1] = high;
            texts[slot] = JsonStrings.unquote(in, start, end);
        }
        return texts[slot];
    }
}
