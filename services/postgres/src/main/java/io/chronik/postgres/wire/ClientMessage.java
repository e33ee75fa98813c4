package io.chronik.postgres.wire;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;

/// `type int8 | length int32, which counts itself | body`. The first messages of a connection have no type.
public record ClientMessage(char type, Body body) {
    public static ClientMessage read(Transport transport, int maxBytes, Duration timeout) throws IOException {
        char type = (char) (transport.read(1, timeout)[0] & 0xff);
        return new ClientMessage(type, readUntyped(transport, maxBytes, timeout));
    }

    public static Body readUntyped(Transport transport, int maxBytes, Duration timeout) throws IOException {
        return new Body(transport.read(readBodySize(transport, maxBytes, timeout), timeout));
    }

    public static int readBodySize(Transport transport, int maxBytes, Duration timeout) throws IOException {
        int length = ByteBuffer.wrap(transport.read(4, timeout)).getInt();
        if (length < 4 || length > maxBytes)
            throw PgError.fatal(
                    SqlState.PROTOCOL_VIOLATION,
                    "a message has a length of " + length + " bytes; the limit is " + maxBytes);
        return length - 4;
    }
}
