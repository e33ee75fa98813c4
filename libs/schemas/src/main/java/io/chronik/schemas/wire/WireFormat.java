package io.chronik.schemas.wire;

import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaType;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// Reads and writes the two places where a record names its schema:
///
///     prefix:  key or value = 00 | id int32 | message indexes | payload
///     header:  header value = 01 | GUID (16 bytes) | message indexes       key or value = payload
///
/// Only Protobuf has [message indexes][MessageIndexes]. The header takes precedence, and may also hold the id form.
/// Buffers are big-endian and are read from their position to their limit, neither of which is changed.
public final class WireFormat {
    public static final String KEY_HEADER = "__key_schema_id";
    public static final String VALUE_HEADER = "__value_schema_id";

    /// The size of the magic byte and the id.
    public static final int PREFIX_BYTES = 1 + Integer.BYTES;

    /// The result of [#prefixId] for bytes without a prefix.
    public static final int NO_ID = -1;

    private static final int GUID_HEADER_BYTES = 1 + 2 * Long.BYTES;
    private static final byte ID_MAGIC = 0;
    private static final byte GUID_MAGIC = 1;

    private WireFormat() {}

    /// The id in the prefix of a key or value, or [#NO_ID]. Allocates nothing.
    public static int prefixId(ByteBuffer data) {
        return prefixId(data, data.position(), data.remaining());
    }

    /// Like [#prefixId(ByteBuffer)], for a key or value that is a range of a larger buffer.
    public static int prefixId(ByteBuffer buffer, int offset, int sizeBytes) {
        if (sizeBytes < PREFIX_BYTES || buffer.get(offset) != ID_MAGIC) {
            return NO_ID;
        }
        return Math.max(buffer.getInt(offset + 1), NO_ID);
    }

    /// Finds the schema id of a key or value. The result shares the bytes of the arguments.
    ///
    /// @param header the value of the record's last [#KEY_HEADER] or [#VALUE_HEADER], if it has one
    /// @return empty if there is neither a header nor a prefix
    /// @throws InvalidPayloadException if the header is malformed
    public static Optional<Envelope> read(@Nullable ByteBuffer header, ByteBuffer data) throws InvalidPayloadException {
        if (header != null) {
            return Optional.of(readHeader(header, data));
        }
        int id = prefixId(data);
        return id == NO_ID
                ? Optional.empty()
                : Optional.of(new Envelope(new SchemaId.Id(id), null, after(data, PREFIX_BYTES)));
    }

    /// A key or value: the prefix, then the payload.
    ///
    /// @param messagePath the Protobuf message's indexes; empty for the first message and for the other formats
    public static byte[] withPrefix(int id, SchemaType type, List<Integer> messagePath, byte[] payload) {
        byte[] indexes = indexes(type, messagePath);
        return ByteBuffer.allocate(PREFIX_BYTES + indexes.length + payload.length)
                .put(ID_MAGIC)
                .putInt(id)
                .put(indexes)
                .put(payload)
                .array();
    }

    /// The value of a [#KEY_HEADER] or [#VALUE_HEADER].
    public static byte[] header(UUID guid, SchemaType type, List<Integer> messagePath) {
        byte[] indexes = indexes(type, messagePath);
        return ByteBuffer.allocate(GUID_HEADER_BYTES + indexes.length)
                .put(GUID_MAGIC)
                .putLong(guid.getMostSignificantBits())
                .putLong(guid.getLeastSignificantBits())
                .put(indexes)
                .array();
    }

    private static Envelope readHeader(ByteBuffer header, ByteBuffer data) throws InvalidPayloadException {
        int start = header.position();
        if (header.remaining() >= GUID_HEADER_BYTES && header.get(start) == GUID_MAGIC) {
            UUID guid = new UUID(header.getLong(start + 1), header.getLong(start + 1 + Long.BYTES));
            return new Envelope(new SchemaId.Guid(guid), after(header, GUID_HEADER_BYTES), data.slice());
        }
        int id = prefixId(header);
        if (id == NO_ID) {
            throw new InvalidPayloadException("the schema id header is malformed: expected the byte 1 and a 16-byte"
                    + " GUID, or the byte 0 and a 4-byte id");
        }
        return new Envelope(new SchemaId.Id(id), after(header, PREFIX_BYTES), data.slice());
    }

    private static ByteBuffer after(ByteBuffer buffer, int skipBytes) {
        return buffer.slice(buffer.position() + skipBytes, buffer.remaining() - skipBytes);
    }

    private static byte[] indexes(SchemaType type, List<Integer> messagePath) {
        return type == SchemaType.PROTOBUF ? MessageIndexes.write(messagePath) : new byte[0];
    }
}
