package io.chronik.postgres.wire;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.metadata.config.Printable;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Writes the messages of the server. They are buffered until [#flush], or until the buffer is full.
public final class Replies {
    private static final int BUFFER_BYTES = 32 * 1024;
    private static final int MAX_MESSAGE_LENGTH = 10_000;

    private final Transport transport;
    private final ByteArrayOutputStream buffer = new ByteArrayOutputStream();

    /// The body of a message, or a value in binary format.
    public static final class Fields {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();

        public Fields int8(int value) {
            bytes.write(value);
            return this;
        }

        public Fields int16(int value) {
            return int8(value >> 8).int8(value);
        }

        public Fields int32(int value) {
            return int16(value >> 16).int16(value);
        }

        public Fields int64(long value) {
            return int32((int) (value >> 32)).int32((int) value);
        }

        /// A zero byte ends the text, so those within it are replaced.
        public Fields string(String text) {
            return raw(text.replace('\0', '\ufffd').getBytes(UTF_8)).int8(0);
        }

        public Fields value(byte @Nullable [] value) {
            return value == null ? int32(-1) : int32(value.length).raw(value);
        }

        public Fields raw(byte[] value) {
            bytes.writeBytes(value);
            return this;
        }

        public byte[] toBytes() {
            return bytes.toByteArray();
        }
    }

    public Replies(Transport transport) {
        this.transport = transport;
    }

    public void send(char type) throws IOException {
        send(type, new Fields());
    }

    public void send(char type, Fields body) throws IOException {
        buffer.write(type);
        int length = body.bytes.size() + 4;
        for (int shift = 24; shift >= 0; shift -= 8) buffer.write(length >> shift);
        body.bytes.writeTo(buffer);
        if (buffer.size() >= BUFFER_BYTES) flush();
    }

    public void commandComplete(String tag) throws IOException {
        send('C', new Fields().string(tag));
    }

    public void error(PgError error) throws IOException {
        Fields fields =
                report(error.isFatal() ? "FATAL" : "ERROR", error.state().code(), String.valueOf(error.getMessage()));
        if (!error.routine().isEmpty()) fields.int8('R').string(error.routine());
        send('E', fields.int8(0));
        flush();
    }

    public void notice(String message) throws IOException {
        send('N', report("NOTICE", "00000", message).int8(0));
    }

    public void warning(SqlState state, String message) throws IOException {
        send('N', report("WARNING", state.code(), message).int8(0));
    }

    public void flush() throws IOException {
        if (buffer.size() == 0) return;
        byte[] bytes = buffer.toByteArray();
        buffer.reset();
        transport.write(bytes);
    }

    /// A message can quote a record, and psql prints it as it is.
    private static Fields report(String severity, String code, String message) {
        String printable = message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH))
                .lines()
                .map(Printable::text)
                .collect(Collectors.joining("\n"));
        return new Fields()
                .int8('S')
                .string(severity)
                .int8('V')
                .string(severity)
                .int8('C')
                .string(code)
                .int8('M')
                .string(printable);
    }
}
