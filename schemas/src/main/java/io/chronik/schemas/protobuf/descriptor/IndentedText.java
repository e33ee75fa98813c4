package io.chronik.schemas.protobuf.descriptor;

/// Lines of `.proto` text in nested blocks.
final class IndentedText {
    private final StringBuilder text = new StringBuilder();
    private int depth;
    private boolean blockIsEmpty = true;
    private boolean gapPending;

    void line(String line) {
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
