package io.chronik.schemas.wire;

import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaLimits;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.util.List;

/// The path from a Protobuf file to a message type: the index of a top-level message, then of each nested one.
///
///     count | index ...       all zigzag varints; a count of 0 stands for the path [0]
public final class MessageIndexes {
    private static final List<Integer> FIRST_MESSAGE = List.of(0);

    private MessageIndexes() {}

    /// Reads a path, and moves the buffer's position past it. The short form is returned as an empty list, without
    /// allocation.
    public static List<Integer> read(ByteBuffer buffer) throws InvalidPayloadException {
        int count = readNumber(buffer);
        if (count == 0) {
            return List.of();
        }
        if (count > SchemaLimits.MAX_DEPTH) {
            throw malformed("are nested more than " + SchemaLimits.MAX_DEPTH + " levels deep");
        }
        Integer[] path = new Integer[count];
        for (int i = 0; i < count; i++) {
            path[i] = readNumber(buffer);
        }
        return List.of(path);
    }

    static byte[] write(List<Integer> path) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        List<Integer> written = path.equals(FIRST_MESSAGE) ? List.of() : path;
        writeNumber(out, written.size());
        written.forEach(index -> writeNumber(out, index));
        return out.toByteArray();
    }

    private static int readNumber(ByteBuffer buffer) throws InvalidPayloadException {
        long zigzag = 0;
        for (int shift = 0; shift < Integer.SIZE; shift += 7) {
            if (!buffer.hasRemaining()) {
                throw malformed("are truncated");
            }
            byte next = buffer.get();
            zigzag |= (next & 0x7fL) << shift;
            if (next >= 0) {
                if ((zigzag & 1) != 0 || zigzag >>> Integer.SIZE != 0) {
                    break;
                }
                return (int) (zigzag >>> 1);
            }
        }
        throw malformed("hold a number that is negative or too large");
    }

    private static void writeNumber(ByteArrayOutputStream out, int number) {
        long zigzag = (long) number << 1;
        for (; zigzag > 0x7f; zigzag >>>= 7) {
            out.write((int) (zigzag & 0x7f) | 0x80);
        }
        out.write((int) zigzag);
    }

    private static InvalidPayloadException malformed(String reason) {
        return new InvalidPayloadException("the Protobuf message indexes after the schema id " + reason);
    }
}
