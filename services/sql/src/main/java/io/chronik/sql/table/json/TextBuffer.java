package io.chronik.sql.table.json;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Builds UTF-8 text. Not thread-safe.
public final class TextBuffer {
    private byte[] bytes;
    private int size;

    public TextBuffer(int expectedBytes) {
        bytes = new byte[expectedBytes];
    }

    /// Appends one byte.
    public TextBuffer append(int b) {
        reserve(1);
        bytes[size++] = (byte) b;
        return this;
    }

    public TextBuffer append(String text) {
        return append(text.getBytes(StandardCharsets.UTF_8));
    }

    public TextBuffer append(byte[] text) {
        return append(text, 0, text.length);
    }

    public TextBuffer append(byte[] in, int start, int end) {
        reserve(end - start);
        System.arraycopy(in, start, bytes, size, end - start);
        size += end - start;
        return this;
    }

    /// Ends an array or object in which each item was followed by a comma.
    public TextBuffer close(char bracket) {
        if (bytes[size - 1] == ',') size--;
        return append(bracket);
    }

    public byte[] toArray() {
        return Arrays.copyOf(bytes, size);
    }

    private void reserve(int moreBytes) {
        if (moreBytes > bytes.length - size) bytes = Arrays.copyOf(bytes, Math.max(size + moreBytes, size * 2));
    }
}
