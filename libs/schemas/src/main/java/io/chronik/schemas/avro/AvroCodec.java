package io.chronik.schemas.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.base.Lazy;
import io.chronik.schemas.BoundedText;
import io.chronik.schemas.DataType;
import io.chronik.schemas.FormChange;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.PayloadCodec;
import io.chronik.schemas.TypedReader;
import io.chronik.schemas.change.ConvertingChange;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.apache.avro.Schema;

/// The payloads of one Avro schema. If the whole schema is `bytes`, the payload is the bytes without a length, as
/// Confluent's serializers write it.
final class AvroCodec implements PayloadCodec {
    private final AvroType root;
    private final boolean rawBytes;

    AvroCodec(AvroType root) {
        this.root = root;
        this.rawBytes = root.kind() == Schema.Type.BYTES;
    }

    @Override
    public void validate(ByteBuffer payload) throws InvalidPayloadException {
        if (rawBytes) {
            return;
        }
        try {
            BinaryInput in = new BinaryInput(payload);
            AvroValidator.check(root, in, 0);
            in.expectEnd();
        } catch (AvroMismatch e) {
            throw invalid(e);
        }
    }

    @Override
    public String toJson(ByteBuffer payload) throws InvalidPayloadException {
        return toJson(payload, root);
    }

    TypedReader typedReader(List<AvroType> later) throws InvalidPayloadException {
        AvroType typed = TypedAvro.derive(root, later);
        return new Typed(this, typed, AvroDataTypes.of(typed), new Lazy<>(() -> new LossCheck(typed)));
    }

    private record Typed(AvroCodec codec, AvroType type, DataType dataType, Lazy<LossCheck> losses)
            implements TypedReader {
        @Override
        public boolean showsAll(ByteBuffer payload) {
            return losses.get().showsAll(payload);
        }

        @Override
        public FormChange changeSince(TypedReader former) {
            return ConvertingChange.of(new AvroConversions().of(((Typed) former).type, type), former.dataType());
        }

        @Override
        public String toJson(ByteBuffer payload) throws InvalidPayloadException {
            return codec.toJson(payload, type);
        }
    }

    private String toJson(ByteBuffer payload, AvroType type) throws InvalidPayloadException {
        validate(payload);
        BoundedText text = new BoundedText();
        try (JsonGenerator out = AvroJson.generator(text)) {
            AvroToJson decoder = new AvroToJson(new BinaryInput(payload), out);
            if (rawBytes) {
                decoder.copyBytes(type, payload.remaining());
            } else {
                decoder.copy(type, 0);
            }
        } catch (AvroMismatch e) {
            throw invalid(e);
        } catch (IOException tooLarge) {
            throw new InvalidPayloadException(String.valueOf(tooLarge.getMessage()));
        }
        return text.toString();
    }

    @Override
    public byte[] fromJson(String json) throws InvalidPayloadException {
        JsonNode value = AvroJson.readPayload(json);
        try {
            byte[] encoded = new JsonToAvro(json.length()).encode(root, value);
            if (!rawBytes) {
                return encoded;
            }
            int sizeBytes = new BinaryInput(ByteBuffer.wrap(encoded)).readLength();
            return Arrays.copyOfRange(encoded, encoded.length - sizeBytes, encoded.length);
        } catch (AvroMismatch e) {
            throw invalid(e);
        }
    }

    private InvalidPayloadException invalid(AvroMismatch mismatch) {
        String name = root.kind() == Schema.Type.RECORD ? root.schema().getName() : "";
        return new InvalidPayloadException(mismatch.describe(name));
    }
}
