package io.chronik.schemas.protobuf;

import static io.chronik.schemas.protobuf.Protos.PROTO2;
import static io.chronik.schemas.protobuf.Protos.PROTO3;
import static io.chronik.schemas.protobuf.Protos.base64;
import static io.chronik.schemas.protobuf.Protos.descriptor;
import static io.chronik.schemas.protobuf.Protos.parse;
import static io.chronik.schemas.protobuf.Protos.serialized;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import com.google.protobuf.DescriptorProtos;
import com.google.protobuf.DescriptorProtos.DescriptorProto;
import com.google.protobuf.DescriptorProtos.FieldDescriptorProto;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.StructProto;
import com.google.protobuf.TypeProto;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource.Dependency;
import io.chronik.schemas.Strictness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProtobufSchemasTest {
    private static final String ORDER = """
            syntax = "proto3";
            package shop.v1;

            import "google/protobuf/timestamp.proto";
            import "google/type/money.proto";
            import "confluent/meta.proto";

            option java_package = "com.example.shop";

            message Order {
              option (confluent.message_meta) = { doc: "Café \\"order\\"\\n", tags: "a", tags: "b" };

              reserved 9;
              reserved 100 to max;
              reserved "total";

              string order_id = 1 [json_name = "id", deprecated = true];

              message Before {
              }

              map<string, Line> lines = 3;
              optional google.protobuf.Timestamp placed = 2;

              oneof payment {
                google.type.Money cash = 4;
                string card = 5 [(confluent.field_meta) = { params: { key: "k", value: "v" } }];
              }

              repeated State states = 6 [packed = false];

              message Line {
                Order replaces = 1;
              }
            }

            enum State {
              option allow_alias = true;

              reserved -5 to -3;
              reserved 10 to max;

              NEW = 0;
              PAID = 2;
              SETTLED = 2 [deprecated = true];
              LOST = -1;
            }

            service Shop {
              rpc Place (Order) returns (stream Order.Line);
              rpc Cancel (stream Order) returns (Order) {
                option deprecated = true;
              }
            }
            """;

    private static final String LEGACY = """
            syntax = "proto2";
            package legacy;

            import "google/protobuf/descriptor.proto";

            message Reading {
              required uint64 id = 1 [default = 18446744073709551615];
              optional bytes raw = 2 [default = "\\000\\377a"];
              optional string unit = 3 [default = "°C", (legacy.limit) = { max: 1.0e10, kind: HARD }];
              optional float low = 4 [default = -inf];
              optional Limit.Kind kind = 5 [default = HARD];
              repeated group Sample = 6 {
                optional sint32 value = 1 [default = -16];
              }

              extensions 100 to 199;
            }

            message Limit {
              optional double max = 1;
              optional Kind kind = 2;

              enum Kind {
                SOFT = 1;
                HARD = 2;
              }
            }

            extend google.protobuf.FieldOptions {
              optional Limit limit = 50000;
            }

            extend Reading {
              repeated string notes = 100;
            }
            """;

    private static final String EDITIONS = """
            edition = "2023";

            option features.field_presence = IMPLICIT;

            message Event {
              reserved old_name;

              int32 id = 1 [features.field_presence = LEGACY_REQUIRED];
              Event cause = 2 [features.message_encoding = DELIMITED];
              string note = 3 [default = "none", features.field_presence = EXPLICIT];
            }
            """;

    private static final String MAP_BEFORE_MESSAGE =
            PROTO3 + "message M { map<string, int32> by_name = 1; message N {} }";

    static Stream<String> canonicalTexts() {
        return Stream.of(ORDER, LEGACY, EDITIONS);
    }

    @ParameterizedTest
    @MethodSource("canonicalTexts")
    void textAndDescriptorHaveTheSameCanonicalText(String text) throws Exception {
        ParsedSchema schema = parse(text);

        assertThat(schema.canonicalText()).isEqualTo(text);
        assertThat(parse(serialized(schema)).canonicalText()).isEqualTo(text);
        assertThat(parse(schema.normalizedText()).normalizedText()).isEqualTo(schema.normalizedText());
    }

    @Test
    void descriptorsMadeByProtocSurviveBeingPrintedAndParsed() throws Exception {
        for (var file :
                List.of(StructProto.getDescriptor(), TypeProto.getDescriptor(), DescriptorProtos.getDescriptor())) {
            ParsedSchema schema =
                    parse(parse(base64(file.toProto().toByteArray())).canonicalText());

            assertThat(withoutJsonNames(descriptor(schema))).isEqualTo(withoutJsonNames(file.toProto()));
        }
    }

    @Test
    void layoutCommentsAndSpellingDoNotChangeTheCanonicalText() throws Exception {
        String respelled = LEGACY.replace("\n", " /* { */ // \" \r\n")
                .replace("-16", "-0x10")
                .replace("100 to", "0144 to")
                .replace("\"°C\"", "'\\302\\260' \"C\"")
                .replace("Limit.Kind", ".legacy.Limit.Kind")
                .replace("(legacy.limit) = { max: 1.0e10, kind: HARD }", "(limit).kind = HARD, (limit).max = 1e+10");

        assertThat(parse("\uFEFF" + respelled).canonicalText()).isEqualTo(LEGACY);
    }

    @Test
    void theSerializedDescriptorHasAbsoluteNamesAndProtocsOrder() throws Exception {
        DescriptorProto order = descriptor(parse(ORDER)).getMessageType(0);

        assertThat(order.getNestedTypeList())
                .extracting(DescriptorProto::getName)
                .containsExactly("Before", "LinesEntry", "Line");
        assertThat(order.getOneofDeclList())
                .extracting(oneof -> oneof.getName())
                .containsExactly("payment", "_placed");
        assertThat(order.getField(5).getTypeName()).isEqualTo(".shop.v1.State");
        assertThat(order.getField(5).getType()).isEqualTo(FieldDescriptorProto.Type.TYPE_ENUM);
        assertThat(order.getOptions().getUnknownFields().hasField(1088)).isTrue();
    }

    @Test
    void normalizingSortsFieldsButKeepsMessageIndexesAndTheEnumsDefault() throws Exception {
        ParsedSchema schema = parse(
                PROTO2
                        + "message M { map<int32, E> b = 2; message N {} map<int32, N> a = 1; } enum E { Z = 9; B = 2; A = 1; }");

        assertThat(schema.normalizedText())
                .containsSubsequence("map<int32, .M.N> a = 1", "map<int32, .E> b = 2", "Z = 9", "A = 1", "B = 2");
        assertThat(parse(schema.normalizedText()).messagePath("N"))
                .isEqualTo(schema.messagePath("N"))
                .contains(List.of(0, 1));
    }

    @Test
    void spelledOutMapEntriesStayOnlyWhereAMessageIndexDependsOnThem() throws Exception {
        String field = "repeated .M.ByNameEntry by_name = 1;";
        String entry = "message ByNameEntry { option map_entry = true; string key = 1; int32 value = 2; }";

        ParsedSchema entryLast = parse(PROTO3 + "message M { " + field + " message N {} " + entry + " }");
        ParsedSchema entryFirst = parse(PROTO3 + "message M { " + field + entry + " message N {} }");

        assertThat(entryLast.canonicalText()).containsSubsequence("message N", "map<string, int32> by_name");
        assertThat(entryFirst.canonicalText()).containsSubsequence("message ByNameEntry", "message N");
        assertThat(serialized(entryFirst)).isEqualTo(serialized(parse(MAP_BEFORE_MESSAGE)));
        assertThat(entryFirst.normalizedText())
                .isEqualTo(parse(MAP_BEFORE_MESSAGE).normalizedText());
    }

    @Test
    void aShortNameIsPrintedOnlyIfItMeansTheSameType() throws Exception {
        String text = PROTO3
                + "package p; message T {} message string {} message M { message T {} message p {} .p.T a = 1; T b = 2; .p.string c = 3; }";

        assertThat(parse(text).canonicalText()).contains("  .p.T a = 1;", "  T b = 2;", "  .p.string c = 3;");
    }

    @Test
    void anOptionWithoutADefinitionStaysInTheTextOnly() throws Exception {
        ParsedSchema schema = parse(PROTO3 + "message M { int32 a = 1 [(x.meta).of={params:[{key:'k'}]}]; }");

        assertThat(schema.canonicalText()).contains("int32 a = 1 [(x.meta).of = { params: [{ key: 'k' }] }];");
        assertThat(parse(schema.canonicalText()).canonicalText()).isEqualTo(schema.canonicalText());
        assertThat(descriptor(schema).toString()).doesNotContain("uninterpreted");
    }

    @Test
    void referencesAreImportedInEitherFormAndThroughPublicImports() throws Exception {
        var inner = new Dependency("a/inner.proto", serialized(parse(PROTO3 + "package a; message Inner {}")));
        var reexport = new Dependency("outer.proto", PROTO3 + "import public 'a/inner.proto';");
        var hiding = new Dependency("outer.proto", PROTO3 + "import 'a/inner.proto';");
        String text = PROTO3 + "import 'outer.proto'; message M { a.Inner inner = 1; }";

        assertThat(parse(text, inner, reexport).canonicalText()).contains("a.Inner inner = 1;");
        assertThatThrownBy(() -> parse(text, inner, hiding)).hasMessageContaining("the type a.Inner is not defined");
    }

    @Test
    void aBrokenOrCircularReferenceIsNamed() {
        var first = new Dependency("a.proto", "import 'b.proto';");

        assertThatThrownBy(() -> parse("import 'a.proto';", first, new Dependency("b.proto", "message {")))
                .hasMessageStartingWith("in the reference b.proto, line 1, column 9");
        assertThatThrownBy(() -> parse("import 'a.proto';", first, new Dependency("b.proto", "import 'a.proto';")))
                .hasMessageContaining("circular: a.proto -> b.proto -> a.proto");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "google/protobuf/ any api descriptor duration empty field_mask source_context struct timestamp type wrappers",
                "google/type/ calendar_period color date datetime dayofweek decimal expr fraction interval latlng",
                "google/type/ localized_text money month phone_number postal_address quaternion timeofday",
                "google/protobuf/ cpp_features go_features java_features",
                "confluent/ meta type/decimal type/variant types/decimal"
            })
    void builtInFilesNeedNoReference(String directoryAndFiles) throws Exception {
        List<String> words = List.of(directoryAndFiles.split(" ", -1));
        String imports = words.stream()
                .skip(1)
                .map(file -> "import '" + words.getFirst() + file + ".proto';")
                .collect(Collectors.joining());

        assertThat(descriptor(parse(imports)).getDependencyCount()).isEqualTo(words.size() - 1);
    }

    static Stream<Arguments> invalidSchemas() {
        return Stream.of(
                arguments(" // nothing", "line 1, column 12: the schema is empty"),
                arguments("garbage", "neither .proto text nor a complete FileDescriptorProto"),
                arguments("{\"type\": \"string\"}", "line 1, column 1"),
                arguments(PROTO3 + "\nmessage M {\n  int32 a = 1\n}", "line 4, column 1: expected ';'"),
                arguments(PROTO3 + "\nmessage M {", "line 2, column 12: unexpected end of file"),
                arguments(
                        PROTO3 + "\nmessage M {\n  Nope a = 1; }",
                        "line 3, column 3: M.a: the type Nope is not defined"),
                arguments(
                        PROTO3 + "message M { int32 a = 1;\n int32 b = 1; }", "line 2, column 2: M.b: Field number 1"),
                arguments(PROTO3 + "message M {}\nmessage M {}", "line 2, column 1: M is already defined"),
                arguments(
                        PROTO3 + "\nimport \"x.proto\";",
                        "line 2, column 8: import \"x.proto\": no reference has this name"),
                arguments("message M { int32 a = 1; }", "column 13: unexpected 'int32'"),
                arguments("syntax = 'proto4';", "proto4"),
                arguments("edition = '1999';", "column 11: this edition is not supported"),
                arguments("/* open", "column 1: the comment is not closed"),
                arguments("option a = \"open\n\";", "column 12: the string is not closed"),
                arguments("option java_package = 5;", "column 8: the option java_package is not valid"),
                arguments(PROTO2 + "message M { optional int32 a = 1 [default = 'x']; }", "not a valid int32"),
                arguments(PROTO2 + "extend M { optional group G = 1 {} }", "a group inside"),
                arguments(PROTO3 + "message M { required int32 a = 1; }", "'required' label forbidden"),
                arguments(PROTO3 + "message M { int32 a = 0; }", "M.a: Field numbers must be positive"),
                arguments(PROTO3 + "message M { int32 a = 536870912; }", "M.a: the highest field number"),
                arguments(PROTO3 + "message M { int32 a = 19000; }", "M.a: Protobuf reserves"),
                arguments(PROTO3 + "message M { reserved 2 to 4; int32 a = 4; }", "M.a: the number 4 is reserved"),
                arguments(PROTO3 + "message M { reserved 'a'; int32 a = 1; }", "M.a: the name is reserved"),
                arguments(PROTO3 + "message M { int32 a = 1 [default = 1]; }", "proto3 has no explicit defaults"),
                arguments(PROTO3 + "message M { int32 a_b = 1; int32 aB = 2; }", "the same JSON name"),
                arguments(PROTO3 + "message M { map<float, int32> a = 1; }", "a map's key must be"),
                arguments(PROTO3 + "message M { oneof o { map<int32, int32> a = 1; } }", "a map cannot be inside"),
                arguments(PROTO3 + "message M { option map_entry = true; }", "exactly the fields key = 1"),
                arguments(PROTO3 + "enum E { A = 1; }", "E.A: the first constant"),
                arguments(PROTO3 + "enum E { A = 0; B = 0; }", "allow_alias"),
                arguments(PROTO3 + "enum E { A = 0; } enum F { A = 0; }", "F.A: E in the same scope"));
    }

    @ParameterizedTest
    @MethodSource("invalidSchemas")
    void anInvalidSchemaIsRejectedWithThePlaceAndTheCause(String text, String expected) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining(expected);
    }

    @Test
    void importedSchemasMayHaveFlawsThatDoNotAffectDecoding() throws Exception {
        String text = PROTO3
                + "import 'unused.proto'; option java_package = 5; message M { reserved 1; E a = 1; } enum E { A = 1; }";

        ParsedSchema schema = ProtobufSchemas.parse(Protos.source(text), Strictness.LENIENT);

        assertThat(schema.canonicalText()).contains("import \"unused.proto\";", "option java_package = 5;");
        assertThat(schema.codec(List.of()).fromJson("{\"a\":\"A\"}")).containsExactly(8, 1);
    }

    @Test
    void hugeAndDeepSchemasAreRejectedAtTheirLimits() {
        List<String> texts = List.of(
                "message M {".repeat(5_000) + "}".repeat(5_000),
                PROTO3 + "message M { " + "map<int32, ".repeat(5_000),
                "option (a) = " + "{a:".repeat(5_000),
                "message " + "M".repeat(5_000) + " {}",
                ("message " + "M".repeat(200) + " {").repeat(3) + "}}}",
                IntStream.range(0, 5_001).mapToObj(i -> "message M" + i + "{}").collect(Collectors.joining()),
                "message M { extensions " + "1, ".repeat(5_000) + "2 [(a) = 1]; }",
                "message M {}" + " ".repeat(1 << 20),
                "message M {".repeat(99) + "reserved 1;".repeat(6_000) + "}".repeat(99));

        for (String text : texts) {
            assertThatThrownBy(() -> parse(text))
                    .isInstanceOf(InvalidSchemaException.class)
                    .hasMessageContaining("the limit of");
        }
    }

    @Test
    void shortTextThatExpandsIsRejectedEvenWhenImported() {
        String name = "N".repeat(480);
        String constants =
                IntStream.range(0, 17_000).mapToObj(i -> "A" + i + "=0;").collect(Collectors.joining());
        var message = DescriptorProto.newBuilder().setName(name);
        for (int i = 0; i < 17_000; i++) message.addFieldBuilder().setName("a");
        String options = "import 'google/protobuf/descriptor.proto'; enum E { " + name + " = 1; }"
                + " extend google.protobuf.FileOptions { repeated E e = 5000; }";

        assertLenientlyRejected("characters in full names", "package " + name + "; enum E {" + constants + "}");
        assertLenientlyRejected(
                "characters in full names",
                base64(FileDescriptorProto.newBuilder()
                        .addMessageType(message)
                        .build()
                        .toByteArray()));
        assertLenientlyRejected("once formatted", options + "option (e) = [" + "1,".repeat(10_000) + "1];");
        assertLenientlyRejected(
                "once formatted", "message M {".repeat(99) + "reserved " + "1,".repeat(25_000) + "1;" + "}".repeat(99));
        assertLenientlyRejected("already defined", PROTO3 + "message M {" + "optional bool a=1;".repeat(10_000) + "}");
    }

    @Test
    void onlyTheTypesOfOptionsAreLimitedInTheirOneofs() throws Exception {
        String types = IntStream.rangeClosed(1, 65)
                .mapToObj(i -> "oneof o" + i + " { bool f" + i + " = " + i + "; }")
                .collect(Collectors.joining(
                        "",
                        "import 'google/protobuf/descriptor.proto'; message Wide {",
                        "} message Open { extensions 1 to 9; }"));
        String extension = "extend Open { repeated Wide wide = 1; }";
        String option = "extend google.protobuf.FileOptions { optional Open open = 5000; }";

        assertThat(parse(types + extension).canonicalText()).contains("oneof o65");
        assertLenientlyRejected("Wide, which has more than the limit of 64 oneofs", types + extension + option);
        assertLenientlyRejected("Wide, which has more than the limit of 64 oneofs", types + option + extension);
    }

    @Test
    void importsCountTowardsTheLimits() {
        List<Dependency> files = new ArrayList<>();
        var imports = new StringBuilder();
        for (int i = 0; i < 70; i++) {
            files.add(new Dependency("f" + i, "package p" + i + ".a".repeat(250) + ";"));
            imports.append("import 'f").append(i).append("';");
        }

        assertThatThrownBy(() -> parse(imports.toString(), files.toArray(Dependency[]::new)))
                .hasMessageContaining("characters in full names");
        assertThatThrownBy(() -> parse("import 'a';", new Dependency("a", ";".repeat(999_998))))
                .hasMessageContaining("the limit of 1000000 tokens");
    }

    private static void assertLenientlyRejected(String reason, String text) {
        assertThatThrownBy(() -> ProtobufSchemas.parse(Protos.source(text), Strictness.LENIENT))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining(reason);
    }

    @Test
    @Tag("slow")
    void corruptedTextIsRejectedOrPrintsAsAValidSchema() throws Exception {
        var random = new Random(1);
        int accepted = 0;
        for (int i = 0; i < Protos.cases(600); i++) {
            String text = List.of(ORDER, LEGACY, EDITIONS).get(i % 3);
            List<String> words = new ArrayList<>(Arrays.asList(text.split("\\b", -1)));
            String other = words.get(random.nextInt(words.size()));
            words.set(random.nextInt(words.size()), random.nextInt(4) == 0 ? "" : other);
            if (isAcceptedAndStable(String.join("", words))) accepted++;
        }
        assertThat(accepted).isBetween(Protos.cases(30), Protos.cases(400));
    }

    @Test
    @Tag("slow")
    void aCorruptedDescriptorIsRejectedOrPrintsAsAValidSchema() throws Exception {
        var random = new Random(2);
        int accepted = 0;
        for (String text : List.of(ORDER, LEGACY, EDITIONS)) {
            byte[] bytes = descriptor(parse(text)).toByteArray();
            for (int i = 0; i < Protos.cases(200); i++) {
                if (isAcceptedAndStable(base64(Protos.corrupt(bytes, random)))) accepted++;
            }
        }
        assertThat(accepted).isBetween(Protos.cases(20), Protos.cases(400));
    }

    private static boolean isAcceptedAndStable(String text) throws InvalidSchemaException {
        ParsedSchema schema;
        try {
            schema = parse(text);
        } catch (InvalidSchemaException e) {
            return false;
        }
        assertThat(parse(schema.canonicalText()).canonicalText()).isEqualTo(schema.canonicalText());
        assertThat(parse(schema.normalizedText()).normalizedText()).isEqualTo(schema.normalizedText());
        return true;
    }

    private static List<String> withoutJsonNames(FileDescriptorProto file) {
        return file.toBuilder()
                .clearName()
                .build()
                .toString()
                .lines()
                .filter(line -> !line.strip().startsWith("json_name:"))
                .toList();
    }
}
