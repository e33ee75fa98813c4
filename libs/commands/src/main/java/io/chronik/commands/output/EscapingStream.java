package io.chronik.commands.output;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;

/// Applies [TerminalEscapes] to a stream of UTF-8, and escapes bytes that are not valid UTF-8. Callers must not
/// flush in the middle of a character.
final class EscapingStream extends OutputStream {
    private static final byte[] NONE = {};

    private final OutputStream terminal;
    private final CharsetDecoder decoder = UTF_8.newDecoder();
    /// The first bytes of an incomplete character.
    private byte[] begun = NONE;

    EscapingStream(OutputStream terminal) {
        this.terminal = terminal;
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer in = ByteBuffer.allocate(begun.length + length)
                .put(begun)
                .put(bytes, offset, length)
                .flip();
        show(in, false);
        begun = new byte[in.remaining()];
        in.get(begun);
    }

    @Override
    public void flush() throws IOException {
        ByteBuffer rest = ByteBuffer.wrap(begun);
        begun = NONE;
        show(rest, true);
        terminal.flush();
    }

    @Override
    public void close() throws IOException {
        flush();
        terminal.close();
    }

    /// Leaves an incomplete character in `in`, unless `isAll` says that no more bytes follow.
    private void show(ByteBuffer in, boolean isAll) throws IOException {
        CharBuffer text = CharBuffer.allocate(in.remaining());
        StringBuilder shown = new StringBuilder(in.remaining());
        decoder.reset();
        CoderResult result;
        do {
            result = decoder.decode(in, text, isAll);
            shown.append(TerminalEscapes.text(text.flip()));
            text.clear();
            for (int i = 0; result.isMalformed() && i < result.length(); i++) {
                shown.append(TerminalEscapes.escape(in.get()));
            }
        } while (result.isMalformed());
        terminal.write(shown.toString().getBytes(UTF_8));
    }
}
