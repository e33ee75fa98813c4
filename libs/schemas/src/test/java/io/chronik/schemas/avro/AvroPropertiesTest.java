package io.chronik.schemas.avro;

import static io.chronik.schemas.avro.TestSchemas.SCALE;
import static io.chronik.schemas.avro.TestSchemas.codec;
import static io.chronik.schemas.avro.TestSchemas.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.chronik.schemas.CompatibilityCheck;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.PayloadCodec;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import org.apache.avro.Schema;
import org.apache.avro.SchemaCompatibility;
import org.apache.avro.generic.GenericData;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.generic.GenericDatumWriter;
import org.apache.avro.io.BinaryDecoder;
import org.apache.avro.io.DecoderFactory;
import org.apache.avro.io.Encoder;
import org.apache.avro.io.EncoderFactory;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Compares this package with Apache Avro's own checker, reader and writers, on generated schemas and values.
@Tag("slow")
class AvroPropertiesTest {
    private static final GenericData DATA = new GenericData().setFastReaderEnabled(false);

    /// Avro's reader compares an array's length with the bytes that are left by the size of the reader's item type, so
    /// it would reject ints that are read as doubles near the end of a payload.
    private static final int PADDING_BYTES = 1024;

    @Test
    void verdictIsAvrosAndWhatIsAcceptedAsBackwardCompatibleDecodesOldData() throws Exception {
        int rounds = 600 * SCALE;
        int acceptedChanges = 0;
        for (int seed = 0; seed < rounds; seed++) {
            Schema old = RandomAvro.schema(seed, 1);
            Schema next = RandomAvro.schema(seed, 2);

            boolean accepted = parse(next.toString())
                    .checkCompatibility(parse(old.toString()), CompatibilityCheck.BACKWARD)
                    .isCompatible();

            assertThat(accepted)
                    .as("seed %d", seed)
                    .isEqualTo(SchemaCompatibility.checkReaderWriterCompatibility(next, old)
                            .getResult()
                            .getIncompatibilities()
                            .isEmpty());
            if (accepted && !old.equals(next)) {
                acceptedChanges++;
                Random random = new Random(seed);
                for (int i = 0; i < 10; i++) {
                    byte[] payload = binary(old, RandomAvro.value(old, random, 0));
                    assertThatCode(() -> read(old, next, payload))
                            .as("seed %d", seed)
                            .doesNotThrowAnyException();
                }
            }
        }
        assertThat(acceptedChanges).isBetween(rounds / 20, rounds * 9 / 10);
    }

    /// Avro's reader is the more tolerant: it takes any byte as a boolean, for example. So a payload
    /// must be valid if Avro writes the same bytes again, and invalid if Avro cannot read it.
    @Test
    void validationAgreesWithAvrosReaderOnCorruptedPayloads() throws Exception {
        int rejected = 0;
        int rounds = 100 * SCALE;
        for (int seed = 0; seed < rounds; seed++) {
            Schema schema = RandomAvro.schema(seed, 1);
            PayloadCodec codec = codec(schema.toString());
            Random random = new Random(seed);
            for (int i = 0; i < 30; i++) {
                byte[] payload = corrupt(binary(schema, RandomAvro.value(schema, random, 0)), random);
                try {
                    codec.toJson(ByteBuffer.wrap(payload));
                    assertThatCode(() -> read(schema, schema, payload))
                            .as("seed %d", seed)
                            .doesNotThrowAnyException();
                } catch (InvalidPayloadException e) {
                    rejected++;
                    // Avro's reader would allocate what such a payload claims, and it does not look into strings.
                    if (!String.valueOf(e.getMessage()).matches(".*(exceeds the|items that take no bytes|UTF-8).*")) {
                        assertThat(isRewrittenUnchanged(schema, payload))
                                .as("seed %d: %s", seed, e)
                                .isFalse();
                    }
                }
            }
        }
        assertThat(rejected).isBetween(rounds * 3, rounds * 27);
    }

    @Test
    void stringIsValidExactlyIfTheJdkDecodesItWithoutLoss() throws Exception {
        PayloadCodec codec = codec("'string'");
        byte[] edges = HexFormat.of().parseHex("617f808f909fa0bfc0c1c2dfe0edeff0f4f5ff");
        Random random = new Random(1);
        for (int i = 0; i < 20_000 * SCALE; i++) {
            byte[] text = new byte[1 + random.nextInt(4)];
            for (int at = 0; at < text.length; at++) {
                text[at] = edges[random.nextInt(at == 0 ? edges.length : 9)];
            }
            ByteBuffer payload = ByteBuffer.allocate(1 + text.length)
                    .put((byte) (2 * text.length))
                    .put(text)
                    .flip();
            boolean wellFormed =
                    Arrays.equals(text, new String(text, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8));

            assertThat(catchThrowable(() -> codec.validate(payload)) == null)
                    .as(HexFormat.of().formatHex(text))
                    .isEqualTo(wellFormed);
        }
    }

    @Test
    void ownJsonAndAvrosJsonEncodeToTheBytesThatAvroWrites() throws Exception {
        for (int seed = 0; seed < 150 * SCALE; seed++) {
            Schema schema = RandomAvro.schema(seed, 1);
            PayloadCodec codec = codec(schema.toString());
            Random random = new Random(seed);
            for (int i = 0; i < 5; i++) {
                Object value = RandomAvro.value(schema, random, 0);
                byte[] payload = binary(schema, value);

                assertThat(codec.fromJson(codec.toJson(ByteBuffer.wrap(payload))))
                        .as("seed %d", seed)
                        .isEqualTo(payload);
                assertThat(codec.fromJson(avroJson(schema, value)))
                        .as("seed %d", seed)
                        .isEqualTo(payload);
            }
        }
    }

    @Test
    void corruptedSchemaIsRejectedOrHasAStableCanonicalText() throws Exception {
        List<String> tokens = List.of(
                "null",
                "1",
                "[]",
                "{}",
                "\"\"",
                "\"R\"",
                "\"a.b\"",
                "\"record\"",
                "\"name\"",
                "\"namespace\"",
                "\"aliases\"",
                "\"default\"",
                "\"logicalType\"",
                "\"int\"",
                "[\"R\"]");
        for (int seed = 0; seed < 600 * SCALE; seed++) {
            Random random = new Random(seed);
            String[] parts = RandomAvro.schema(seed / 10, 1).toString().splitWithDelimiters("\"[^\"]*\"", -1);
            parts[random.nextInt(parts.length / 2) * 2 + 1] = tokens.get(random.nextInt(tokens.size()));
            ParsedSchema schema;
            try {
                schema = parse(String.join("", parts));
            } catch (InvalidSchemaException rejected) {
                continue;
            }
            assertThat(parse(schema.canonicalText()).canonicalText())
                    .as("seed %d", seed)
                    .isEqualTo(schema.canonicalText());
            assertThat(parse(schema.normalizedText()).normalizedText()).isEqualTo(schema.normalizedText());
        }
    }

    private static byte[] corrupt(byte[] payload, Random random) {
        if (payload.length == 0 || random.nextInt(4) == 0) {
            return Arrays.copyOf(payload, random.nextInt(payload.length + 2));
        }
        payload[random.nextInt(payload.length)] ^= (byte) (1 << random.nextInt(8));
        return payload;
    }

    private static boolean isRewrittenUnchanged(Schema schema, byte[] payload) {
        try {
            return Arrays.equals(payload, binary(schema, read(schema, schema, payload)));
        } catch (IOException | RuntimeException unreadable) {
            return false;
        }
    }

    private static Object read(Schema writer, Schema reader, byte[] payload) throws IOException {
        BinaryDecoder in =
                DecoderFactory.get().binaryDecoder(Arrays.copyOf(payload, payload.length + PADDING_BYTES), null);
        Object value = new GenericDatumReader<>(writer, reader, DATA).read(null, in);
        if (in.inputStream().available() != PADDING_BYTES) {
            throw new IOException("the value does not end where the payload does");
        }
        return value;
    }

    static byte[] binary(Schema schema, @Nullable Object value) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        write(schema, value, EncoderFactory.get().directBinaryEncoder(out, null));
        return out.toByteArray();
    }

    private static String avroJson(Schema schema, @Nullable Object value) throws IOException {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        write(schema, value, EncoderFactory.get().jsonEncoder(schema, out));
        // Avro writes nothing for a record without fields.
        return schema.getFields().isEmpty() ? "{}" : out.toString(StandardCharsets.UTF_8);
    }

    private static void write(Schema schema, @Nullable Object value, Encoder encoder) throws IOException {
        new GenericDatumWriter<>(schema, DATA).write(value, encoder);
        encoder.flush();
    }
}
