package io.chronik.api.child;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/// A message on the pipes between a node and its child.
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Frame(long id, Kind kind, byte[] body) {
    static final int MAX_BYTES = 32 << 20;

    /// Tells a frame from the text that a crashing JVM prints.
    private static final int MAGIC = 0xC4_20_41_01;

    enum Kind {
        /// The node names the child's lock file, and the child confirms that it holds the lock.
        LOCK,
        /// The node lets the child begin, and the child confirms that it has built its handler.
        START,
        /// A request or its response, as JSON.
        MESSAGE,
        /// The error message of a request.
        FAILURE,
        /// The child has met a linkage error.
        BROKEN,
        /// Like [#BROKEN], but another child may not meet the error.
        UNAVAILABLE,
        /// The node asks for a clean stop, and the child confirms it.
        STOP
    }

    static Frame of(Kind kind, String text) {
        return new Frame(0, kind, text.getBytes(UTF_8));
    }

    String text() {
        return new String(body, UTF_8);
    }

    void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(MAGIC);
        out.writeLong(id);
        out.writeUTF(kind.name());
        out.writeInt(body.length);
        out.write(body);
        out.flush();
    }

    static Frame readFrom(DataInputStream in) throws IOException {
        if (in.readInt() != MAGIC) throw new IOException("not a frame");
        long id = in.readLong();
        Kind kind = Kind.valueOf(in.readUTF());
        int length = in.readInt();
        if (length < 0 || length > MAX_BYTES) throw new IOException("a frame of " + length + " bytes");
        byte[] body = new byte[length];
        in.readFully(body);
        return new Frame(id, kind, body);
    }
}
