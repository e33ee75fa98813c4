package io.chronik.host.text;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Decodes a stream according to its byte-order mark. A stream without one passes unchanged.
public final class TextInput {
    private static final int[] UTF_8_MARK = {0xef, 0xbb, 0xbf};
    private static final int[] UTF_16_LITTLE_MARK = {0xff, 0xfe};
    private static final int[] UTF_16_BIG_MARK = {0xfe, 0xff};

    private TextInput() {}

    /// `in` without its byte-order mark, with UTF-16 converted to UTF-8. It blocks for the first byte and reads no
    /// more than it needs, so that interactive input is not delayed.
    public static InputStream utf8(InputStream in) throws IOException {
        byte[] start = new byte[3];
        int length = 0;
        while (length == 0 || mayBecomeMark(start, length)) {
            int next = in.read();
            if (next < 0) break;
            start[length++] = (byte) next;
            if (isMark(UTF_8_MARK, start, length)) return in;
            if (isMark(UTF_16_LITTLE_MARK, start, length)) return new Utf16Input(in, StandardCharsets.UTF_16LE);
            if (isMark(UTF_16_BIG_MARK, start, length)) return new Utf16Input(in, StandardCharsets.UTF_16BE);
        }
        return new SequenceInputStream(new ByteArrayInputStream(Arrays.copyOf(start, length)), in);
    }

    private static boolean isMark(int[] mark, byte[] start, int length) {
        return length == mark.length && begins(mark, start, length);
    }

    private static boolean mayBecomeMark(byte[] start, int length) {
        return begins(UTF_8_MARK, start, length)
                || begins(UTF_16_LITTLE_MARK, start, length)
                || begins(UTF_16_BIG_MARK, start, length);
    }

    private static boolean begins(int[] mark, byte[] start, int length) {
        if (length > mark.length) return false;
        for (int i = 0; i < length; i++) {
            if (Byte.toUnsignedInt(start[i]) != mark[i]) return false;
        }
        return true;
    }
}
