package io.chronik.schemas.json;

import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaSource.Dependency;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.Strictness;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The tests write JSON with single quotes, and `D4`, `D2019` or `D2020` for a `$schema` member.
final class TestSchemas {
    static final String VALID = "valid";

    private TestSchemas() {}

    static String json(String text) {
        return text.replace("D4,", "'$schema':'http://json-schema.org/draft-04/schema#',")
                .replace("D2019,", "'$schema':'https://json-schema.org/draft/2019-09/schema',")
                .replace("D2020,", "'$schema':'https://json-schema.org/draft/2020-12/schema',")
                .replace('\'', '"');
    }

    static ParsedSchema parse(String text, Dependency... references) throws InvalidSchemaException {
        return JsonSchemas.parse(new SchemaSource(SchemaType.JSON, json(text), List.of(references)), Strictness.STRICT);
    }

    static Dependency reference(String name, String text) {
        return new Dependency(name, json(text));
    }

    /// [#VALID], or the error's message.
    static String verdict(ParsedSchema schema, String payload) {
        try {
            schema.codec(List.of()).validate(bytes(json(payload)));
            return VALID;
        } catch (InvalidPayloadException invalid) {
            return String.valueOf(invalid.getMessage());
        }
    }

    static ByteBuffer bytes(String text) {
        return ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    static String joined(int count, IntFunction<String> element) {
        return IntStream.range(0, count).mapToObj(element).collect(Collectors.joining(","));
    }
}
