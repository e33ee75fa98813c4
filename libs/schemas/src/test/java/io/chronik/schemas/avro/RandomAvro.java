package io.chronik.schemas.avro;

import static io.chronik.schemas.avro.TestSchemas.field;
import static io.chronik.schemas.avro.TestSchemas.record;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericData;
import org.jspecify.annotations.Nullable;

/// Generates schemas and their values. Each choice in a schema is derived from the seed and from its place, so two
/// versions with the same seed differ only in the few choices that a version makes for itself.
final class RandomAvro {
    private static final List<String> PRIMITIVES = List.of(
            "'int'",
            "'long'",
            "'float'",
            "'double'",
            "'string'",
            "'bytes'",
            "'boolean'",
            "{'type':'int','logicalType':'date'}",
            "{'type':'long','logicalType':'timestamp-micros'}");

    private final long seed;
    private final Random changes;

    private RandomAvro(long seed, int version) {
        this.seed = seed;
        this.changes = new Random(new Random(seed).nextLong() + version * 0x9e3779b97f4a7c15L);
    }

    static Schema schema(long seed, int version) {
        return new Schema.Parser().parse(TestSchemas.json(new RandomAvro(seed, version).recordType("R", 0)));
    }

    static @Nullable Object value(Schema schema, Random random, int depth) {
        int size = depth > 6 ? 0 : random.nextInt(3);
        return switch (schema.getType()) {
            case NULL -> null;
            case BOOLEAN -> random.nextBoolean();
            case INT -> random.nextInt() >> random.nextInt(32);
            case LONG -> random.nextLong() >> random.nextInt(64);
            case FLOAT -> random.nextFloat();
            case DOUBLE -> random.nextGaussian();
            case STRING -> "plain text é€😀".repeat(size);
            case BYTES -> ByteBuffer.wrap(bytes(size, random));
            case FIXED -> new GenericData.Fixed(schema, bytes(schema.getFixedSize(), random));
            case ENUM -> new GenericData.EnumSymbol(schema, pick(schema.getEnumSymbols(), random));
            case UNION ->
                value(depth > 6 ? schema.getTypes().getFirst() : pick(schema.getTypes(), random), random, depth);
            case ARRAY ->
                IntStream.range(0, size)
                        .mapToObj(_ -> value(schema.getElementType(), random, depth + 1))
                        .toList();
            case MAP -> {
                Map<String, @Nullable Object> map = new LinkedHashMap<>();
                IntStream.range(0, size)
                        .forEach(i -> map.put("k" + i, value(schema.getValueType(), random, depth + 1)));
                yield map;
            }
            case RECORD -> {
                GenericData.Record record = new GenericData.Record(schema);
                schema.getFields().forEach(field -> record.put(field.pos(), value(field.schema(), random, depth + 1)));
                yield record;
            }
        };
    }

    private String recordType(String name, int depth) {
        List<String> fields = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            String place = name + "_" + i;
            switch (choose(place + "field", 5)) {
                case 0 -> {}
                case 1 -> fields.add(field("f" + i, "['null'," + type(place, depth + 1) + "]", "null"));
                case 2 -> fields.add(field("f" + i, union(place, depth + 1)));
                default -> fields.add(field("f" + i, type(place, depth + 1)));
            }
        }
        return record(name, fields.toArray(String[]::new));
    }

    private String union(String place, int depth) {
        return switch (choose(place + "union", 3)) {
            case 0 -> "['null','R']";
            case 1 -> "[" + recordType(place + "u", depth) + "," + primitive(place) + "]";
            default -> "[" + primitive(place) + ",'null']";
        };
    }

    private String type(String place, int depth) {
        return switch (choose(place + "type", depth > 2 ? 5 : 8)) {
            case 0 ->
                "{'type':'enum','name':'" + place + "e','symbols':['A'" + (choose(place + "b", 2) == 0 ? ",'B']" : "]")
                        + (choose(place + "default", 2) == 0 ? ",'default':'A'}" : "}");
            case 1 -> "{'type':'fixed','name':'" + place + "f','size':" + choose(place + "size", 3) + "}";
            case 5 -> "{'type':'array','items':" + type(place + "a", depth + 1) + "}";
            case 6 -> "{'type':'map','values':" + type(place + "m", depth + 1) + "}";
            case 7 -> recordType(place, depth);
            default -> primitive(place);
        };
    }

    private String primitive(String place) {
        return PRIMITIVES.get(choose(place + "primitive", PRIMITIVES.size()));
    }

    private int choose(String place, int bound) {
        Random shared = new Random((seed * 1_000_003 + place.hashCode()) * 0x9e3779b97f4a7c15L);
        return (changes.nextInt(15) == 0 ? changes : shared).nextInt(bound);
    }

    private static <T> T pick(List<T> choices, Random random) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static byte[] bytes(int size, Random random) {
        byte[] bytes = new byte[size];
        random.nextBytes(bytes);
        return bytes;
    }
}
