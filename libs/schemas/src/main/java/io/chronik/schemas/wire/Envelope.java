package io.chronik.schemas.wire;

import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaType;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A key or value whose schema id has been read. Where its payload starts depends on the schema's format, so the
/// caller looks up [#id()] first.
public final class Envelope {
    /// The bytes for a [PayloadCodec][io.chronik.schemas.PayloadCodec], and which codec of the schema reads them.
    public record Body(List<Integer> messagePath, ByteBuffer payload) {}

    private final SchemaId id;
    private final @Nullable ByteBuffer restOfHeader;
    private final ByteBuffer data;

    /// @param restOfHeader what follows the id in the header; null if the id was in the prefix
    /// @param data the key or value without the prefix
    Envelope(SchemaId id, @Nullable ByteBuffer restOfHeader, ByteBuffer data) {
        this.id = id;
        this.restOfHeader = restOfHeader;
        this.data = data;
    }

    public SchemaId id() {
        return id;
    }

    /// @throws InvalidPayloadException if Protobuf's message indexes are malformed
    public Body body(SchemaType type) throws InvalidPayloadException {
        ByteBuffer payload = data.duplicate();
        if (type != SchemaType.PROTOBUF) {
            return new Body(List.of(), payload);
        }
        if (restOfHeader == null) {
            return new Body(MessageIndexes.read(payload), payload);
        }
        return new Body(
                restOfHeader.hasRemaining() ? MessageIndexes.read(restOfHeader.duplicate()) : List.of(), payload);
    }

    /// Checks the payload against `schema`, the schema of [#id()].
    public void validate(ParsedSchema schema) throws InvalidPayloadException {
        Body body = body(schema.type());
        schema.codec(body.messagePath()).validate(body.payload());
    }
}
