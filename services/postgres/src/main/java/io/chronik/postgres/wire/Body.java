package io.chronik.postgres.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the fields of one message from a client. A malformed message causes a [PgError].
public final class Body {
    private final ByteBuffer in;

    public Body(byte[] bytes) {
        in = ByteBuffer.wrap(bytes);
    }

    public char kind() {
        return (char) (require(1).get() & 0xff);
    }

    /// An unsigned number of two bytes.
    public int count() {
        return require(2).getShort() & 0xffff;
    }

    public int int32() {
        return require(4).getInt();
    }

    /// A count, and that many numbers of four bytes.
    public List<Integer> int32s() {
        List<Integer> values = new ArrayList<>();
        for (int left = count(); left > 0; left--) values.add(int32());
        return values;
    }

    /// Text that ends with a zero byte.
    public String string() {
        int end = in.position();
        while (end < in.limit() && in.get(end) != 0) end++;
        byte[] text = bytes(end - in.position());
        require(1).get();
        return utf8(text);
    }

    /// A length of four bytes, which is -1 for NULL, and that many bytes.
    public Optional<byte[]> value() {
        int length = int32();
        return length == -1 ? Optional.empty() : Optional.of(bytes(length));
    }

    public byte[] rest() {
        return bytes(in.remaining());
    }

    public void end() {
        if (in.hasRemaining())
            throw new PgError(SqlState.PROTOCOL_VIOLATION, "a message has bytes after its last field");
    }

    public static String utf8(byte[] bytes) {
        try {
            return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
        } catch (CharacterCodingException e) {
            throw new PgError(SqlState.INVALID_ENCODING, "the text is not valid UTF-8, which is the only encoding");
        }
    }

    private byte[] bytes(int length) {
        require(length);
        byte[] bytes = new byte[length];
        in.get(bytes);
        return bytes;
    }

    private ByteBuffer require(int length) {
        if (length < 0 || length > in.remaining())
            throw new PgError(SqlState.PROTOCOL_VIOLATION, "a message ends in the field at byte " + in.position());
        return in;
    }
}
