package io.chronik.server.child;

import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;

/// A request or a response on the pipe between a node and its child.
///
/// @param isFailure whether `body` is an error message instead of JSON
@SuppressWarnings("ArrayRecordComponent") // Never compared.
record Frame(long id, boolean isFailure, byte[] body) {
    static final int MAX_BYTES = 32 << 20;

    /// Tells a frame from the text that a crashing JVM prints.
    private static final int MAGIC = 0xC4_20_41_01;

    void writeTo(DataOutputStream out) throws IOException {
        out.writeInt(MAGIC);
        out.writeLong(id);
        out.writeBoolean(isFailure);
        out.writeInt(body.length);
        out.write(body);
        out.flush();
    }

    static Frame readFrom(DataInputStream in) throws IOException {
        if (in.readInt() != MAGIC) throw new IOException("not a frame");
        long id = in.readLong();
        boolean isFailure = in.readBoolean();
        int length = in.readInt();
        if (length < 0 || length > MAX_BYTES) throw new IOException("a frame of " + length + " bytes");
        byte[] body = new byte[length];
        in.readFully(body);
        return new Frame(id, isFailure, body);
    }
}
