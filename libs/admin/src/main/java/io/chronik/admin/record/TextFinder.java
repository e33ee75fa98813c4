package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Finds a text in bytes with Horspool's algorithm, ignoring the case of ASCII letters.
final class TextFinder {
    private final byte[] wanted;
    private final int[] skip = new int[256];

    TextFinder(String text) {
        wanted = text.getBytes(UTF_8);
        for (int i = 0; i < wanted.length; i++) wanted[i] = lower(wanted[i]);
        Arrays.fill(skip, wanted.length);
        for (int i = 0; i < wanted.length - 1; i++) skip[wanted[i] & 0xff] = wanted.length - 1 - i;
        System.arraycopy(skip, 'a', skip, 'A', 'z' - 'a' + 1);
    }

    private static byte lower(byte one) {
        return one >= 'A' && one <= 'Z' ? (byte) (one + 'a' - 'A') : one;
    }

    boolean isIn(@Nullable ByteRange run) {
        return run != null && endIn(run, run.from()) >= 0;
    }

    /// The end of the first occurrence that starts at or after `from`, or -1 if there is none.
    int endIn(ByteRange run, int from) {
        int last = wanted.length - 1;
        if (last < 0) return from;
        byte[] bytes = run.array();
        int folded = wanted[last] | ' ';
        for (int at = from + last; at < run.to(); at += skip[bytes[at] & 0xff]) {
            if ((bytes[at] | ' ') != folded) continue;
            int same = 0;
            while (same <= last && lower(bytes[at - same]) == wanted[last - same]) same++;
            if (same > last) return at + 1;
        }
        return -1;
    }
}
