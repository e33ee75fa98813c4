package io.chronik.schemas.protobuf;

import static io.chronik.schemas.protobuf.Protos.PROTO2;
import static io.chronik.schemas.protobuf.Protos.PROTO3;
import static io.chronik.schemas.protobuf.Protos.parse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.PayloadCodec;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ProtobufPayloadTest {
    private static final String ALL_TYPES = PROTO3 + """
            message M {
              int32 i32 = 1; string user_name = 2; M child = 3; repeated sint32 list = 4; map<int32, E> by_id = 5;
              oneof choice { bool flag = 6; bytes raw = 7; }
              int64 i64 = 8; uint32 u32 = 9; uint64 u64 = 10; sint64 s64 = 11; fixed32 f32 = 12; fixed64 f64 = 13;
              sfixed32 sf32 = 14; sfixed64 sf64 = 15; float single = 16; repeated double doubles = 17; optional E e = 18;
              map<bool, string> by_flag = 19; repeated string names = 536870911;
            }
            enum E { ZERO = 0; ONE = 1; MINUS = -1; }
            """;

    private static final String LEGACY = PROTO2 + """
            message M {
              required int32 id = 1; required E e = 2; repeated fixed32 list = 3; optional M child = 4;
              repeated group G = 5 { required bytes raw = 1; }
            }
            enum E { ONE = 1; TWO = 2; }
            """;

    private static final String WELL_KNOWN = PROTO3 + """
            import "google/protobuf/any.proto"; import "google/protobuf/duration.proto";
            import "google/protobuf/field_mask.proto"; import "google/protobuf/struct.proto";
            import "google/protobuf/timestamp.proto"; import "google/protobuf/wrappers.proto";
            message M {
              google.protobuf.Timestamp at = 1; google.protobuf.Duration took = 2; google.protobuf.Int64Value count = 3;
              google.protobuf.Value value = 4; google.protobuf.Any any = 5; google.protobuf.FieldMask mask = 6;
              google.protobuf.Struct struct = 7;
            }
            """;

    /// Where validation is stricter: protobuf-java sets a field with the wrong wire type aside, cuts tags
    /// and varints short, and looks for required fields only after merging.
    private static final String STRICTER = "has wire type|field number is out of range|longer than 10|required field";

    static Stream<String> schemas() {
        return Stream.of(ALL_TYPES, LEGACY);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            08ffffffffffffffffff01       | {"i32":-1}
            1202c3a9                     | {"user_name":"é"}
            1a020801                     | {"child":{"i32":1}}
            22020102                     | {"list":[-1,1]}
            2a0408071001                 | {"by_id":{"7":"ONE"}}
            3000                         | {"flag":false}
            3a01ff                       | {"raw":"/w=="}
            400548ffffffff0f             | {"i64":"5","u32":4294967295}
            50ffffffffffffffffff01       | {"u64":"18446744073709551615"}
            85010000c07f                 | {"single":"NaN"}
            900107                       | {"e":7}
            """)
    void scalarsFollowTheJsonMapping(String hex, String json) throws Exception {
        assertConvertsBothWays(codec(ALL_TYPES), hex, json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0a00                         | {"at":"1970-01-01T00:00:00Z"}
            0a06080110c0843d             | {"at":"1970-01-01T00:00:01.001Z"}
            0a0708808080808020           | {"at":{"seconds":"1099511627776"}}
            120b10ffffffffffffffffff01   | {"took":"-0.000000001s"}
            1202083c                     | {"took":"60s"}
            1a00                         | {"count":"0"}
            22020800                     | {"value":null}
            220632040a022001             | {"value":[true]}
            3a0a0a080a016b12031a0176     | {"struct":{"k":"v"}}
            32080a03615f620a0163         | {"mask":"aB,c"}
            2a00                         | {"any":{}}
            2a080a022f4d12021a00         | {"any":{"@type":"/M","count":"0"}}
            2a070a022f581201ff           | {"any":{"@type":"/X","@bytes":"/w=="}}
            2a070a022f4d1201ff           | {"any":{"@type":"/M","@bytes":"/w=="}}
            """)
    void wellKnownTypesHaveTheirOwnForms(String hex, String json) throws Exception {
        assertConvertsBothWays(codec(WELL_KNOWN), hex, json);
    }

    @Test
    void anAnyWrapsAWellKnownTypeInAValueMember() throws Exception {
        PayloadCodec codec = codec(WELL_KNOWN);
        String json = "{\"any\":{\"@type\":\"type.googleapis.com/google.protobuf.Duration\",\"value\":\"1.500s\"}}";

        assertThat(codec.toJson(ByteBuffer.wrap(codec.fromJson(json)))).isEqualTo(json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            08010802                     | {"i32":2}
            1a0208011a023001             | {"child":{"i32":1,"flag":true}}
            30013a00                     | {"raw":""}
            2001220102                   | {"list":[-1,1]}
            2a0210012a00                 | {"by_id":{"0":"ZERO"}}
            f801050801fb010801fc01       | {"i32":1}
            """)
    void repeatedOccurrencesAndUnknownFieldsAreReadAsParsersDo(String hex, String json) throws Exception {
        assertThat(codec(ALL_TYPES).toJson(payload(hex))).isEqualTo(json);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"userName":"a"}             | 120161
            {"i32":"1e2","i64":3.0}      | 08644003
            {"i32":0,"child":null}       | ''
            {"raw":"_w"}                 | 3a01ff
            {"e":1,"i32":1}              | 0801900101
            """)
    void otherSpellingsOfJsonAreAccepted(String json, String hex) throws Exception {
        assertThat(HexFormat.of().formatHex(codec(ALL_TYPES).fromJson(json))).isEqualTo(hex);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {"nope":1}                      | M.nope: the message has no such field
            {"child":{"i32":"secret"}}      | M.child.i32: expected a signed 32-bit integer
            {"i32":2147483648}              | M.i32: expected a signed 32-bit integer
            {"i32":1.5}                     | M.i32: expected a signed 32-bit integer
            {"i64":"1e999999999"}           | M.i64: expected a signed 64-bit integer
            {"u32":-1}                      | M.u32: expected an unsigned 32-bit integer
            {"single":1e39}                 | M.single: the number is too large
            {"e":"secret"}                  | M.e: expected a constant of E, such as ZERO, ONE, MINUS
            {"list":1}                      | M.list: expected an array
            {"names":[null]}                | M.names: expected a string
            {"raw":"secret!"}               | M.raw: expected bytes in base64
            {"flag":true,"raw":""}          | M.raw: the field flag of the same oneof is set too
            {"userName":"","user_name":""}  | M.user_name: the field is set under both
            {"i32":secret}                  | M: the JSON is malformed or repeats a name at line 1
            {} {}                           | M: the JSON is malformed
            []                              | M: expected an object
            """)
    void badJsonIsRejectedWithTheFieldAndWithoutItsValue(String json, String message) {
        assertThatThrownBy(() -> codec(ALL_TYPES).fromJson(json))
                .isInstanceOf(InvalidPayloadException.class)
                .hasMessageStartingWith(message)
                .hasMessageNotContaining("secret");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            08                           | M.i32: the data is cut off
            12ffffffff07                 | M.user_name: the value's length exceeds the 0 bytes
            12ffffffffffffffffff01       | M.user_name: the value's length exceeds
            1a0312056161616161           | M.child.user_name: the value's length exceeds the 1 bytes
            1202c080                     | M.user_name: the string is not valid UTF-8
            1203eda080                   | M.user_name: the string is not valid UTF-8
            0a00                         | M.i32: field 1 has wire type 2, but its type int32 has wire type 0
            8a0103000000                 | M.doubles: the data is cut off
            08ffffffffffffffffffff01     | M.i32: a varint is longer than 10 bytes
            00                           | M: a field number is out of range
            fc01                         | M: a group ends that was not started
            ff01                         | M: wire type 7 does not exist
            """)
    void aBadPayloadIsRejectedWithTheField(String hex, String message) throws Exception {
        PayloadCodec codec = codec(ALL_TYPES);

        assertThatThrownBy(() -> codec.validate(payload(hex)))
                .isInstanceOf(InvalidPayloadException.class)
                .hasMessageStartingWith(message);
        assertThatThrownBy(() -> codec.toJson(payload(hex))).hasMessageStartingWith(message);
    }

    @Test
    void everyRequiredFieldMustBePresent() throws Exception {
        PayloadCodec codec = codec(IntStream.rangeClosed(1, 70)
                .mapToObj(i -> "required int32 f%d = %d;".formatted(i, i))
                .collect(Collectors.joining("", "message M {", "}")));
        String json = IntStream.rangeClosed(1, 70)
                .mapToObj(i -> "\"f" + i + "\":0")
                .collect(Collectors.joining(",", "{", "}"));

        assertThat(codec.toJson(ByteBuffer.wrap(codec.fromJson(json)))).isEqualTo(json);
        for (String field : List.of("f2", "f64", "f66")) {
            assertThatThrownBy(() -> codec.fromJson(json.replace("\"" + field + "\":0,", "")))
                    .hasMessage("M." + field + ": the required field is missing");
        }
    }

    @Test
    void theFeaturesOfAnEditionDecideTheEncoding() throws Exception {
        PayloadCodec codec = codec("""
                edition = "2023";
                message M {
                  M child = 1 [features.message_encoding = DELIMITED];
                  repeated int32 list = 2 [features.repeated_field_encoding = EXPANDED];
                  string unchecked = 3 [features.utf8_validation = NONE];
                  string checked = 4;
                }""");

        assertConvertsBothWays(codec, "0b100110020c2200", "{\"child\":{\"list\":[1,2]},\"checked\":\"\"}");
        codec.validate(payload("1a01ff"));
        assertThatThrownBy(() -> codec.validate(payload("2201ff"))).hasMessageContaining("UTF-8");
    }

    @Test
    void nestingIsLimited() throws Exception {
        PayloadCodec codec = codec(PROTO3 + "message M { M m = 1; }");
        String deepest = "{\"m\":".repeat(100) + "{}" + "}".repeat(100);
        byte[] atLimit = codec.fromJson(deepest);
        byte[] beyond = BytesValue.of(ByteString.copyFrom(atLimit)).toByteArray();

        assertThat(codec.toJson(ByteBuffer.wrap(atLimit))).isEqualTo(deepest);
        assertThatThrownBy(() -> codec.validate(ByteBuffer.wrap(beyond))).hasMessageContaining("limit of 100 levels");
        assertThatThrownBy(() -> codec.validate(payload("13".repeat(100_000))))
                .hasMessageContaining("limit of 100 levels");
        assertThatThrownBy(() -> codec.fromJson("{\"m\":" + deepest + "}")).hasMessageContaining("limit of 100 levels");
        assertThatThrownBy(() -> codec.fromJson("{\"m\":".repeat(100_000))).hasMessageContaining("nested too deeply");
    }

    @Test
    @Tag("slow")
    void aSmallPayloadCannotDecodeToUnlimitedJson() throws Exception {
        PayloadCodec codec = codec(PROTO3 + "message M { repeated E e = 1; } enum E { " + "A".repeat(400) + " = 0; }");
        byte[] zeros = BytesValue.of(ByteString.copyFrom(new byte[50_000])).toByteArray();

        assertThatThrownBy(() -> codec.toJson(ByteBuffer.wrap(zeros)))
                .hasMessageContaining("JSON is longer than the limit");
    }

    @Test
    void messageIndexesAreReadWithAndWithoutMapEntries() throws Exception {
        ParsedSchema schema = parse(PROTO3 + """
                package p;
                message First { int32 first = 1; }
                message M { map<int32, int32> m = 1; message A { int32 a = 1; } message B { string b = 1; int32 c = 2; } }
                """);

        assertThat(schema.codec(List.of()).toJson(payload("0801"))).isEqualTo("{\"first\":1}");
        // Python counts the map's entry type.
        assertThat(schema.codec(List.of(1, 1)).toJson(payload("0801"))).isEqualTo("{\"a\":1}");
        assertThat(schema.codec(List.of(1, 2)).toJson(payload("0a00"))).isEqualTo("{\"b\":\"\"}");
        // JavaScript does not.
        assertThat(schema.codec(List.of(1, 0)).toJson(payload("0801"))).isEqualTo("{\"a\":1}");
        assertThat(schema.codec(List.of(1, 1)).toJson(payload("0a00"))).isEqualTo("{\"b\":\"\"}");
        assertThat(schema.codec(List.of(1, 1)).toJson(payload("1001"))).isEqualTo("{\"c\":1}");
        for (List<Integer> path : List.of(List.of(2), List.of(-1), List.of(1, 3), List.of(0, 0))) {
            assertThatThrownBy(() -> schema.codec(path))
                    .hasMessage("the schema has no message with the indexes " + path);
        }
    }

    @Test
    void messagesAreFoundByNameAndNamedByIndex() throws Exception {
        ParsedSchema schema = parse(PROTO3 + "package p; message M { map<int32, int32> m = 1; message A {} }");

        for (String name : List.of("A", "M.A", "p.M.A", ".p.M.A")) {
            assertThat(schema.messagePath(name)).contains(List.of(0, 1));
        }
        assertThat(schema.messagePath("MEntry")).isEmpty();
        assertThat(schema.recordName(List.of())).contains("p.M");
        assertThat(schema.recordName(List.of(0, 1))).contains("p.M.A");
        assertThat(schema.recordName(List.of(1))).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("schemas")
    void generatedMessagesSurviveJson(String text) throws Exception {
        PayloadCodec codec = codec(text);
        Descriptor type = Protos.firstMessage(text);
        var messages = new RandomMessages(new Random(4), false);
        for (int i = 0; i < Protos.cases(200); i++) {
            byte[] bytes = messages.next(type).toByteArray();

            assertThat(codec.fromJson(codec.toJson(ByteBuffer.wrap(bytes)))).isEqualTo(bytes);
        }
    }

    @ParameterizedTest
    @MethodSource("schemas")
    @Tag("slow")
    void validationAgreesWithProtobufJavaOnCorruptedPayloads(String text) throws Exception {
        PayloadCodec codec = codec(text);
        Descriptor type = Protos.firstMessage(text);
        var random = new Random(5);
        var messages = new RandomMessages(random, false);
        int valid = 0;
        for (int i = 0; i < Protos.cases(2_000); i++) {
            byte[] bytes = Protos.corrupt(messages.next(type).toByteArray(), random);
            boolean parses = parses(type, bytes);
            try {
                codec.validate(ByteBuffer.wrap(bytes));
            } catch (InvalidPayloadException e) {
                if (parses) {
                    assertThat(e.getMessage())
                            .as(HexFormat.of().formatHex(bytes))
                            .containsPattern(STRICTER);
                }
                continue;
            }
            assertThat(parses).as(HexFormat.of().formatHex(bytes)).isTrue();
            assertThat(codec.toJson(ByteBuffer.wrap(bytes))).startsWith("{").endsWith("}");
            valid++;
        }
        assertThat(valid).isBetween(Protos.cases(200), Protos.cases(1_500));
    }

    @Test
    void corruptedWellKnownTypesAreRejectedOrPrintAsJsonThatEncodes() throws Exception {
        PayloadCodec codec = codec(WELL_KNOWN);
        byte[] original = codec.fromJson("""
                {"at":"2026-01-31T12:00:00.5+01:00","took":"-1.5s","count":3,"value":{"a":[1,null,"x"]},"mask":"aB,c.d",
                 "any":{"@type":"/M","any":{"@type":"/google.protobuf.Timestamp","value":"2026-01-31T12:00:00Z"}}}""");
        var random = new Random(6);
        int valid = 0;
        for (int i = 0; i < Protos.cases(2_000); i++) {
            String json;
            try {
                json = codec.toJson(ByteBuffer.wrap(Protos.corrupt(original, random)));
            } catch (InvalidPayloadException e) {
                continue;
            }
            codec.validate(ByteBuffer.wrap(codec.fromJson(json)));
            valid++;
        }
        assertThat(valid).isGreaterThan(Protos.cases(200));
    }

    private static boolean parses(Descriptor type, byte[] bytes) {
        try {
            return DynamicMessage.parseFrom(type, bytes).isInitialized();
        } catch (InvalidProtocolBufferException e) {
            return false;
        }
    }

    private static void assertConvertsBothWays(PayloadCodec codec, String hex, String json) throws Exception {
        ByteBuffer payload = payload(hex);
        ByteBuffer before = payload.duplicate();

        assertThat(codec.toJson(payload)).isEqualTo(json);
        assertThat(payload).isEqualTo(before);
        assertThat(HexFormat.of().formatHex(codec.fromJson(json))).isEqualTo(hex);
    }

    private static PayloadCodec codec(String text) throws Exception {
        return parse(text).codec(List.of());
    }

    /// The bytes between others that are not part of the payload, as in a record batch.
    private static ByteBuffer payload(String hex) {
        byte[] bytes = HexFormat.of().parseHex("ffff" + hex + "01".repeat(8));
        return ByteBuffer.wrap(bytes, 2, hex.length() / 2).asReadOnlyBuffer();
    }
}
