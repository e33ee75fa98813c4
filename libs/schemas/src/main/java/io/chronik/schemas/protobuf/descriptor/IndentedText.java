package io.chronik.schemas.protobuf.descriptor;

import io.chronik.schemas.SchemaLimits;

/// Lines of `.proto` text in nested blocks.
final class IndentedText {
    /// Indentation and full names can make the text hundreds of times as long as its source.
    private static final int MAX_CHARS = 4 * SchemaLimits.MAX_SCHEMA_BYTES;

    private final StringBuilder text = new StringBuilder();
    private int depth;
    private boolean blockIsEmpty = true;
    private boolean gapPending;

    /// @throws IllegalArgumentException if a file's text cannot be this long
    static void requireRoom(int chars) {
        if (chars <= MAX_CHARS) return;
        throw new IllegalArgumentException("once formatted, the schema is larger than the limit of "
                + SchemaLimits.MAX_SCHEMA_BYTES + " bytes; split it and use references");
    }

    void line(String line) {
        requireRoom(text.length() + line.length());
        if (gapPending && !blockIsEmpty) text.append('\n');
        text.repeat("  ", depth).append(line).append('\n');
        gapPending = false;
        blockIsEmpty = false;
    }

    /// Puts an empty line before the next line, unless that is the first or the last of its block.
    void gap() {
        gapPending = true;
    }

    void open(String header) {
        line(header + " {");
        depth++;
        blockIsEmpty = true;
    }

    void close() {
        depth--;
        gapPending = false;
        line("}");
    }

    @Override
    public String toString() {
        return text.toString();
    }
}
