package io.chronik.host.text;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;

/// Converts UTF-16 to UTF-8. The text before a malformed sequence is still delivered, and then reading fails.
final class Utf16Input extends InputStream {
    private static final int BLOCK_BYTES = 16 * 1024;

    private final InputStream in;
    private final CharsetDecoder decoder;
    private final ByteBuffer encoded = ByteBuffer.allocate(BLOCK_BYTES);
    private final CharBuffer decoded = CharBuffer.allocate(BLOCK_BYTES);
    private ByteBuffer ready = ByteBuffer.allocate(0);
    private boolean ended;
    private boolean malformed;

    Utf16Input(InputStream in, Charset charset) {
        this.in = in;
        this.decoder = charset.newDecoder();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) throws IOException {
        if (length == 0) return 0;
        while (!ready.hasRemaining()) {
            if (malformed)
                throw new IOException(
                        "it has a UTF-16 byte-order mark, but is not valid UTF-16 here; save it as UTF-8");
            if (ended) return -1;
            decodeMore();
        }
        int count = Math.min(length, ready.remaining());
        ready.get(target, offset, count);
        return count;
    }

    private void decodeMore() throws IOException {
        int count = in.read(encoded.array(), encoded.position(), encoded.remaining());
        ended = count < 0;
        encoded.position(encoded.position() + Math.max(0, count)).flip();
        CoderResult result = decoder.decode(encoded, decoded, ended);
        malformed = result.isError();
        encoded.compact();
        ready = StandardCharsets.UTF_8.encode(decoded.flip());
        decoded.clear();
    }

    @Override
    public void close() throws IOException {
        in.close();
    }
}
