package io.chronik.schemas.json;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.base.Lazy;
import io.chronik.schemas.DataType;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.PayloadCodec;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.json.graph.JsonText;
import io.chronik.schemas.json.graph.JsonTreeReader;
import io.chronik.schemas.json.graph.JsonTreeReader.DuplicateNames;
import io.chronik.schemas.json.graph.JsonTreeReader.MalformedJsonException;
import io.chronik.schemas.json.graph.SchemaGraph;
import io.chronik.schemas.json.graph.Subschema;
import io.chronik.schemas.json.graph.WorkBudget;
import io.chronik.schemas.json.scan.ScanValidator;
import io.chronik.schemas.json.validation.GraphValidator;
import io.chronik.schemas.json.validation.JsonViolation;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The payload of a JSON Schema is JSON text in UTF-8.
final class JsonPayloadCodec implements PayloadCodec {
    private final Subschema root;
    private final ScanValidator scan;
    private final Lazy<GraphValidator> validator;
    private final Lazy<DataType> type;

    JsonPayloadCodec(SchemaGraph graph) {
        this.root = graph.root();
        this.scan = new ScanValidator(graph);
        this.validator = new Lazy<>(() -> GraphValidator.forRoot(graph));
        this.type = new Lazy<>(() -> JsonDataTypes.of(graph.root()));
    }

    @Override
    public void validate(ByteBuffer payload) throws InvalidPayloadException {
        int sizeBytes = payload.remaining();
        // The budget depends on the characters, each of which has at most three bytes.
        boolean isValid = sizeBytes <= SchemaLimits.MAX_DECODED_CHARS
                && scan.accepts(payload, WorkBudget.forValidating(sizeBytes / 3));
        if (!isValid) validate(decode(payload));
    }

    /// Does not apply the schema: serializers do not validate by default, and their records must stay readable.
    @Override
    public String toJson(ByteBuffer payload) throws InvalidPayloadException {
        String json = decode(payload);
        read(json, DuplicateNames.KEEP_LAST);
        return JsonText.compact(json);
    }

    @Override
    public byte[] fromJson(String json) throws InvalidPayloadException {
        String checked = TimeFormatCheck.apply(type.get(), json, read(json, DuplicateNames.REJECT));
        validate(checked);
        return JsonText.compact(checked).getBytes(StandardCharsets.UTF_8);
    }

    /// A property that occurs twice is rejected, because consumers differ in which value they take.
    private void validate(String json) throws InvalidPayloadException {
        JsonNode value = read(json, DuplicateNames.REJECT);
        Optional<JsonViolation> violation =
                validator.get().firstViolation(root, value, WorkBudget.forValidating(json.length()));
        if (violation.isPresent())
            throw new InvalidPayloadException(violation.get().message());
    }

    private static String decode(ByteBuffer payload) throws InvalidPayloadException {
        if (payload.remaining() > SchemaLimits.MAX_DECODED_CHARS) {
            throw new InvalidPayloadException("the JSON is larger than " + SchemaLimits.MAX_DECODED_CHARS + " bytes");
        }
        ByteBuffer bytes = payload.slice();
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
        } catch (CharacterCodingException malformed) {
            throw new InvalidPayloadException("byte " + bytes.position() + ": the JSON is not valid UTF-8");
        }
    }

    private static JsonNode read(String json, DuplicateNames duplicates) throws InvalidPayloadException {
        try {
            return JsonTreeReader.read(json, duplicates);
        } catch (MalformedJsonException malformed) {
            throw new InvalidPayloadException(String.valueOf(malformed.getMessage()));
        }
    }
}
