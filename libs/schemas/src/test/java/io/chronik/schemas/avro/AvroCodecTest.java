package io.chronik.schemas.avro;

import static io.chronik.schemas.avro.TestSchemas.codec;
import static io.chronik.schemas.avro.TestSchemas.doubling;
import static io.chronik.schemas.avro.TestSchemas.field;
import static io.chronik.schemas.avro.TestSchemas.json;
import static io.chronik.schemas.avro.TestSchemas.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.PayloadCodec;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class AvroCodecTest {
    private static final String PRICE = "{'type':'bytes','logicalType':'decimal','precision':6,'scale':2}";
    private static final String PRICED = record("R", field("p", PRICE));
    private static final String INTS = "{'type':'array','items':'int'}";
    private static final String NULLS = "{'type':'array','items':'null'}";
    private static final String LIST = record("Node", field("next", "['null','Node']"));
    private static final String ORDER = record(
            "Order",
            field("id", "'int'"),
            field("note", "['null','string']"),
            field("state", "{'type':'enum','name':'State','symbols':['NEW','PAID']}", "'PAID'"),
            field("lines", "{'type':'array','items':" + record("Line", field("n", "'int'")) + "}", "[{'n':1}]"));

    static Stream<Arguments> values() {
        String id = field("id", "'int'");
        return Stream.of(
                arguments("'string'", "'é€😀'", "12c3a9e282acf09f9880"),
                arguments("'bytes'", "'aÿ'", "61ff"),
                arguments(record("R", field("b", "'bytes'")), "{'b':'aÿ'}", "0461ff"),
                arguments("'long'", "-9223372036854775808", "ffffffffffffffffff01"),
                arguments("'float'", "0.1", "cdcccc3d"),
                arguments("['string','double']", "1.0", "02000000000000f03f"),
                arguments("'double'", "'-Infinity'", "000000000000f0ff"),
                arguments("['null','string']", "'a'", "020261"),
                arguments("['double','long']", "1", "0202"),
                arguments("['int','long']", "2147483648", "028080808010"),
                arguments("[" + record("A", id) + "," + record("B") + "]", "{}", "02"),
                arguments("[" + record("x.A", id) + "," + record("x.B", id) + "]", "{'x.B':{'id':1}}", "0202"),
                arguments(logical("int", "date"), "'1969-12-31'", "01"),
                arguments(logical("int", "time-millis"), "'00:00:00.001'", "02"),
                arguments(logical("int", "time-millis"), "-1", "01"),
                arguments(logical("long", "timestamp-millis"), "'1969-12-31T23:59:59.999Z'", "01"),
                arguments(logical("long", "timestamp-nanos"), "'1970-01-01T00:00:00.000000001Z'", "02"),
                arguments(logical("long", "local-timestamp-micros"), "'1970-01-01T00:00:00'", "00"),
                arguments(logical("string", "date"), "'a'", "0261"),
                arguments(PRICED, "{'p':12.50}", "0404e2"),
                arguments(
                        "{'type':'fixed','name':'F','size':4,'logicalType':'decimal','precision':9,'scale':8}",
                        "-0.00000001",
                        "ffffffff"),
                arguments(
                        "{'type':'fixed','name':'F','size':16,'logicalType':'uuid'}",
                        "'00112233-4455-6677-8899-aabbccddeeff'",
                        "00112233445566778899aabbccddeeff"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("values")
    void valueHasOneJsonAndOneBinaryForm(String schema, String value, String hex) throws Exception {
        assertThat(codec(schema).toJson(bytes(hex))).isEqualTo(json(value));
        assertThat(codec(schema).fromJson(json(value))).asHexString().isEqualToIgnoringCase(hex);
    }

    static Stream<Arguments> otherNotations() {
        return Stream.of(
                arguments(ORDER, "{'id':1}", "{'id':1,'note':null,'state':'PAID','lines':[{'n':1}]}"),
                arguments("['null','string']", "{'string':'a'}", "'a'"),
                arguments("['null'," + record("x.A") + "]", "{'A':{}}", "{}"),
                arguments("['null',{'type':'map','values':'int'}]", "{'map':1}", "{'map':1}"),
                arguments(logical("long", "timestamp-millis"), "1000", "'1970-01-01T00:00:01Z'"),
                arguments(logical("long", "timestamp-millis"), "'2026-01-01T01:00:00+01:00'", "'2026-01-01T00:00:00Z'"),
                arguments(PRICED, "{'p':'12.5'}", "{'p':12.50}"),
                arguments(PRICED, "{'p':'\\u0004\\u00e2'}", "{'p':12.50}"),
                arguments(record("R", field("p", PRICE, "'1'")), "{}", "{'p':0.49}"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("otherNotations")
    void otherNotationIsUnderstood(String schema, String value, String decoded) throws Exception {
        PayloadCodec codec = codec(schema);

        assertThat(codec.toJson(ByteBuffer.wrap(codec.fromJson(json(value))))).isEqualTo(json(decoded));
    }

    static Stream<Arguments> invalidJson() {
        String next = field("next", "['null','A','B']");
        String twins =
                "[" + record("A", next, field("n", "'int'")) + "," + record("B", next, field("n", "'int'")) + "]";
        return Stream.of(
                arguments(ORDER, "{}", "Order.id: the field is missing"),
                arguments(ORDER, "{'id':'secret'}", "Order.id: expected int, found a string"),
                arguments(ORDER, "{'id':1.5}", "Order.id: expected int, found a number with a fraction"),
                arguments(ORDER, "{'id':2147483648}", "Order.id: the value is out of the range of int"),
                arguments(ORDER, "{'id':1,'nite':1}", "Order.nite: record Order has no such field"),
                arguments(ORDER, "{'id':1,'note':1}", "Order.note: expected [null, string], found a whole number"),
                arguments(
                        ORDER, "{'id':1,'state':'secret'}", "Order.state: expected a symbol of enum State: NEW, PAID"),
                arguments(ORDER, "{'id':1,'lines':[{'n':1},{'n':true}]}", "Order.lines[1].n: expected int"),
                arguments(ORDER, "{'id':secret}", "not valid JSON"),
                arguments(ORDER, "{'id':1,'id':2}", "an object has a key twice"),
                arguments(ORDER, "", "expected a JSON value"),
                arguments(PRICED, "{'p':1.234}", "R.p: the decimal has more than 2 digits after"),
                arguments(PRICED, "{'p':1e999999999}", "R.p: the decimal has more than 4 digits before"),
                arguments(PRICED, "{'p':1e-999999999}", "R.p: the decimal has more than 2 digits after"),
                arguments(PRICED, "{'p':'12,50'}", "R.p: expected a number"),
                arguments("'float'", "1e39", "out of the range of float"),
                arguments("'bytes'", "'€'", "U+0000 to U+00FF"),
                arguments("'string'", "'\\ud800'", "surrogate"),
                arguments("{'type':'fixed','name':'F','size':2}", "'a'", "expected 2 bytes, found 1"),
                arguments(logical("int", "date"), "'secret'", "expected a date such as"),
                arguments(logical("int", "time-millis"), "'00:00:00.0001'", "more than 3 fractional digits"),
                arguments(LIST, "{'next':".repeat(101) + "null" + "}".repeat(101), "nested more than 100"),
                arguments(LIST, "[".repeat(100_000), "nested more than 100"),
                arguments(twins, "{'n':1,'next':".repeat(60) + "1" + "}".repeat(60), "too many"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("invalidJson")
    void invalidJsonIsRejectedWithTheFieldAndWithoutTheValue(String schema, String value, String message)
            throws Exception {
        PayloadCodec codec = codec(schema);

        assertThatThrownBy(() -> codec.fromJson(json(value)))
                .isInstanceOf(InvalidPayloadException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("secret");
    }

    static Stream<Arguments> invalidPayloads() {
        return Stream.of(
                arguments(ORDER, "", "Order.id: the payload is truncated"),
                arguments(ORDER, "0204", "Order.note: the index is not that of one of the 2 branches"),
                arguments(ORDER, "020001", "Order.state: the index is not that of one of the 2 symbols"),
                arguments(ORDER, "020000040280", "Order.lines[1].n: the payload is truncated"),
                arguments(ORDER, "0200000000", "Order: the payload has 1 more bytes"),
                arguments("'boolean'", "02", "neither 0 nor 1"),
                arguments("'int'", "8080808010", "more than 32 bits"),
                arguments("'long'", "ffffffffffffffffff02", "more than 64 bits"),
                arguments("'string'", "01", "a length is negative"),
                arguments("'string'", "feffffffffffffff7f", "a length exceeds the 0 bytes"),
                arguments("'string'", "126161616161616180" + "61", "not valid UTF-8"),
                arguments("'string'", "04c080", "not valid UTF-8"),
                arguments("'string'", "06eda080", "not valid UTF-8"),
                arguments("'string'", "04e282", "not valid UTF-8"),
                arguments("{'type':'fixed','name':'F','size':2000000000}", "00", "truncated"),
                arguments(INTS, "feffffff0f00", "an item count exceeds"),
                arguments(INTS, "ffffffffffffffffff0100", "an item count exceeds"),
                arguments(INTS, "01040200", "the size of a block"),
                arguments(NULLS, "feffffffffffffff7f00", "more than 100000 items"),
                arguments(NULLS, "a08d06".repeat(3) + "00", "more than 100000 items"),
                arguments(LIST, "02".repeat(100_000) + "00", "nested more than 100"),
                arguments(record("R", field("r", "'R'")), "", "nested more than 100"));
    }

    @ParameterizedTest(name = "{2}")
    @MethodSource("invalidPayloads")
    void invalidPayloadIsRejectedWithTheField(String schema, String hex, String message) throws Exception {
        PayloadCodec codec = codec(schema);

        assertThatThrownBy(() -> codec.validate(bytes(hex)))
                .isInstanceOf(InvalidPayloadException.class)
                .hasMessageContaining(message);
        assertThatThrownBy(() -> codec.toJson(bytes(hex))).hasMessageContaining(message);
    }

    @Test
    void blocksWithSizesAreRead() throws Exception {
        assertThat(codec(INTS).toJson(bytes("03040204" + "0206" + "00"))).isEqualTo("[1,2,3]");
    }

    @Test
    void emptyPayloadWithBillionsOfValuesIsValidButTooLargeToDecode() throws Exception {
        PayloadCodec codec = codec(doubling(60, record("R0", field("n".repeat(500), "'null'")), ""));

        codec.validate(bytes(""));
        assertThatThrownBy(() -> codec.toJson(bytes(""))).hasMessageContaining("longer than the limit");
    }

    @Test
    void bufferIsReadBetweenItsPositionAndLimitWhichStay() throws Exception {
        ByteBuffer buffer = bytes("ff0261ff").position(1).limit(3).asReadOnlyBuffer();

        assertThat(codec("'string'").toJson(buffer)).isEqualTo("\"a\"");
        assertThat(buffer.position()).isEqualTo(1);
        assertThat(buffer.limit()).isEqualTo(3);
    }

    private static String logical(String type, String logicalType) {
        return "{'type':'" + type + "','logicalType':'" + logicalType + "'}";
    }

    private static ByteBuffer bytes(String hex) {
        return ByteBuffer.wrap(HexFormat.of().parseHex(hex));
    }
}
