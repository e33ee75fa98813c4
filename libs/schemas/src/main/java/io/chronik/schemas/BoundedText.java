package io.chronik.schemas;

import java.io.IOException;
import java.io.Writer;

/// Collects text, and fails instead of growing past [SchemaLimits#MAX_DECODED_CHARS].
public final class BoundedText extends Writer {
    private final StringBuilder text = new StringBuilder();

    @Override
    public void write(char[] chars, int offset, int length) throws IOException {
        if (length > SchemaLimits.MAX_DECODED_CHARS - text.length()) {
            throw new IOException(
                    "the JSON is longer than the limit of " + SchemaLimits.MAX_DECODED_CHARS + " characters");
        }
        text.append(chars, offset, length);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}

    @Override
    public String toString() {
        return text.toString();
    }
}
