package io.chronik.schemas.avro;

import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.PayloadCodec;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaSource.Dependency;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.Strictness;
import io.chronik.schemas.formats.SchemaParser;
import java.util.List;

/// Schemas for tests, written with single quotes.
final class TestSchemas {
    /// Multiplies the rounds of the property tests, for example `-Dtest.scale=100`.
    static final int SCALE = Integer.getInteger("test.scale", 1);

    private TestSchemas() {}

    static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }

    static String record(String name, String... fields) {
        return "{'type':'record','name':'" + name + "','fields':[" + String.join(",", fields) + "]}";
    }

    static String field(String name, String type) {
        return "{'name':'" + name + "','type':" + type + "}";
    }

    static String field(String name, String type, String defaultValue) {
        return "{'name':'" + name + "','type':" + type + ",'default':" + defaultValue + "}";
    }

    /// Records that each hold the next one twice, so that there are 2^`levels` paths to `innermost`, which is `R0`.
    static String doubling(int levels, String innermost, String fieldSuffix) {
        String type = innermost;
        for (int i = 1; i <= levels; i++) {
            type = record("R" + i, field("a", type + fieldSuffix), field("b", "'R" + (i - 1) + "'" + fieldSuffix));
        }
        return type;
    }

    static ParsedSchema parse(String text, Dependency... dependencies) throws InvalidSchemaException {
        return SchemaParser.parse(
                new SchemaSource(SchemaType.AVRO, json(text), List.of(dependencies)), Strictness.STRICT);
    }

    static PayloadCodec codec(String text) throws InvalidSchemaException, InvalidPayloadException {
        return parse(text).codec(List.of());
    }
}
