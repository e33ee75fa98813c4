package io.chronik.schemas.protobuf;

import static io.chronik.schemas.CompatibilityCheck.BACKWARD;
import static io.chronik.schemas.CompatibilityCheck.FORWARD;
import static io.chronik.schemas.protobuf.Protos.PROTO2;
import static io.chronik.schemas.protobuf.Protos.PROTO3;
import static io.chronik.schemas.protobuf.Protos.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.Incompatibility;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource.Dependency;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Each row has the old and the new body of a message, then the first problem's path for BACKWARD and for FORWARD.
class ProtobufCompatibilityTest {
    private static final String TYPES = " message A {} message B {} enum E { E0 = 0; } enum F { F0 = 0; F1 = 1; }";

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            int32 a = 1;               | int32 a = 1; string b = 2;      | ok  | ok
            int32 a = 1; bool b = 2;   | reserved 1; bool b = 2;         | ok  | ok
            int32 a = 1;               | int32 renamed = 1;              | ok  | ok
            int32 a = 1;               | string a = 2;                   | ok  | ok
            int32 a = 1;               | uint64 a = 1;                   | ok  | ok
            bool a = 1;                | E a = 1;                        | ok  | ok
            E a = 1;                   | F a = 1;                        | ok  | ok
            sint32 a = 1;              | sint64 a = 1;                   | ok  | ok
            string a = 1;              | bytes a = 1;                    | ok  | ok
            fixed32 a = 1;             | sfixed32 a = 1;                 | ok  | ok
            fixed64 a = 1;             | sfixed64 a = 1;                 | ok  | ok
            int32 a = 1;               | sint32 a = 1;                   | M.a | M.a
            int32 a = 1;               | string b = 1;                   | M.b | M.b
            fixed32 a = 1;             | fixed64 a = 1;                  | M.a | M.a
            fixed32 a = 1;             | float a = 1;                    | M.a | M.a
            float a = 1;               | double a = 1;                   | M.a | M.a
            bytes a = 1;               | A a = 1;                        | M.a | M.a
            A a = 1;                   | B a = 1;                        | M.a | M.a
            A a = 1;                   | E a = 1;                        | M.a | M.a
            int32 a = 1;               | optional int32 a = 1;           | ok  | ok
            string a = 1;              | repeated string a = 1;          | ok  | ok
            optional A a = 1;          | repeated A a = 1;               | ok  | ok
            int32 a = 1;               | repeated int32 a = 1;           | ok  | M.a
            optional int32 a = 1;      | repeated int32 a = 1;           | M.a | M.a
            repeated bool a = 1;       | repeated bool a = 1 [packed=false]; | ok | ok
            map<int32, A> a = 1;       | map<int64, A> renamed = 1;      | ok  | ok
            map<int32, A> a = 1;       | int32 b = 2;                    | ok  | ok
            map<int32, A> a = 1;       | map<string, A> a = 1;           | M.AEntry.key | M.AEntry.key
            map<int32, A> a = 1;       | map<int32, B> a = 1;            | M.AEntry.value | M.AEntry.value
            map<int32, A> a = 1;       | repeated A a = 1;               | M.a | M.a
            message X {}               | message X {} message Y {}       | ok  | M.Y
            message X {} message Y {}  | message Y {} message X {}       | ok  | ok
            message X {}               | message Y {}                    | M.X | M.Y
            message X { A a = 1; }     | message X { B a = 1; }          | M.X.a | M.X.a
            enum G { X = 0; Y = 1; }   | enum G { Z = 0; X = 5; }        | ok  | ok
            enum G { X = 0; }          | int32 a = 1;                    | ok  | ok
            M next = 1; A a = 2;       | M next = 1; B a = 2;            | M.a | M.a
            A a = 1;                   | oneof o { A a = 1; }            | ok  | ok
            A a = 1;                   | oneof o { A a = 1; B b = 2; }   | ok  | ok
            oneof o { A a = 1; }       | oneof p { A a = 1; }            | ok  | ok
            oneof o { A a = 1; }       | oneof o { A a = 1; B b = 2; }   | ok  | M.b
            oneof o { A a = 1; }       | oneof p { A a = 1; B b = 2; }   | ok  | M.b
            oneof o { A a = 1; }       | oneof o { B a = 1; }            | M.a | M.a
            A a = 1; B b = 2;          | oneof o { A a = 1; B b = 2; }   | M.o | ok
            oneof o { A a=1; } B b=2;  | oneof o { A a = 1; B b = 2; }   | M.o | ok
            oneof o { A a=1; B b=2; }  | oneof o { A a = 1; } B b = 2;   | ok  | M.o
            """)
    void proto3(String old, String current, String backward, String forward) throws Exception {
        assertVerdicts(message(PROTO3, old), message(PROTO3, current), backward, forward);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            optional A a = 1;          | optional A a = 1; optional B b = 2; | ok  | ok
            optional A a = 1;          | optional A a = 1; required B b = 2; | M.b | M.b
            required A a = 1;          | optional B b = 2;                   | M.a | M.a
            optional string a = 1;     | required string a = 1;              | M.a | M.a
            required int32 a = 1;      | required int64 b = 1;               | ok  | ok
            optional int32 a = 1;      | repeated int32 a = 1;               | M.a | M.a
            optional bytes a = 1;      | repeated bytes a = 1;               | ok  | ok
            optional F a = 1;          | optional E a = 1;                   | ok  | ok
            required F a = 1;          | required E a = 1;                   | M.a | ok
            optional group G = 1 {}    | message G {} optional G g = 1;      | M.g | M.g
            """)
    void proto2(String old, String current, String backward, String forward) throws Exception {
        assertVerdicts(message(PROTO2, old), message(PROTO2, current), backward, forward);
    }

    @Test
    void thePackageMustStayButTheSyntaxMayChange() throws Exception {
        assertVerdicts(parse("package a; message M {}"), parse("package b; message M {}"), "package", "package");
        assertVerdicts(message(PROTO2, "optional int32 a = 1;"), message(PROTO3, "int32 a = 1;"), "ok", "ok");
    }

    @Test
    void importedTypesAreComparedWhereTheyAreUsed() throws Exception {
        String text = PROTO3 + "import 'd.proto'; message M { Used used = 1; }";
        ParsedSchema old =
                parse(text, new Dependency("d.proto", PROTO3 + "message Used { int32 a = 1; } message X {}"));

        assertVerdicts(
                old, parse(text, new Dependency("d.proto", PROTO3 + "message Used { int64 a = 1; }")), "ok", "ok");
        assertVerdicts(
                old,
                parse(text, new Dependency("d.proto", PROTO3 + "message Used { bytes a = 1; }")),
                "Used.a",
                "Used.a");
    }

    @Test
    void anImportedMessageMayMoveToAnotherPackageWithItsFields() throws Exception {
        ParsedSchema old = withMoney("shop", "int64");

        assertVerdicts(old, withMoney("common", "int64"), "ok", "ok");
        assertVerdicts(old, withMoney("common", "string"), "common.Money.cents", "common.Money.cents");
    }

    private static ParsedSchema withMoney(String packageName, String type) throws InvalidSchemaException {
        return parse(
                PROTO3 + "import 'd.proto'; message M { " + packageName + ".Money total = 1; }",
                new Dependency(
                        "d.proto", PROTO3 + "package " + packageName + "; message Money { " + type + " cents = 1; }"));
    }

    @Test
    @Tag("slow")
    void aLongChainOfImportedTypesIsFollowedToItsEnd() throws Exception {
        String chain = PROTO3
                + IntStream.range(0, 3_000)
                        .mapToObj(i -> "message T%d { T%d next = 1; }".formatted(i, i + 1))
                        .collect(Collectors.joining());
        String text = PROTO3 + "import 'd.proto'; message M { T0 first = 1; }";

        ParsedSchema old = parse(text, new Dependency("d.proto", chain + "message T3000 { int32 a = 1; }"));
        ParsedSchema current = parse(text, new Dependency("d.proto", chain + "message T3000 { bytes a = 1; }"));

        assertVerdicts(old, current, "T3000.a", "T3000.a");
    }

    @Test
    void aProblemNamesTheFieldTheReasonAndTheFixInBothDirections() throws Exception {
        ParsedSchema old = message(PROTO3, "int32 a = 1;");
        ParsedSchema current = message(PROTO3, "string a = 1;");
        String expected =
                "M.a: field 1 is int32 in the old schema and string in the new schema. Keep the field int32, or add a field with a new number.";

        assertThat(current.checkCompatibility(old, BACKWARD).problems())
                .extracting(Incompatibility::message)
                .containsExactly(expected);
        assertThat(current.checkCompatibility(old, FORWARD).problems())
                .extracting(Incompatibility::message)
                .containsExactly(expected);
    }

    @Test
    void acceptedChangesThatCanLoseDataAreWarnings() throws Exception {
        ParsedSchema old = message(PROTO3, "int64 a = 1; bytes b = 2; repeated string c = 3;");
        ParsedSchema current = message(PROTO3, "int32 a = 1; string b = 2; string c = 3;");

        assertThat(current.checkCompatibility(old, BACKWARD).warnings())
                .satisfiesExactly(
                        warning -> assertThat(warning).startsWith("M.a").contains("outside the range of int32"),
                        warning -> assertThat(warning).startsWith("M.b").contains("valid UTF-8"),
                        warning -> assertThat(warning).startsWith("M.c").contains("several values as one"));
        assertThat(current.checkCompatibility(old, FORWARD).warnings()).isEmpty();
    }

    private static ParsedSchema message(String syntax, String body) throws InvalidSchemaException {
        return parse(syntax + "message M { " + body + " }" + TYPES);
    }

    private static void assertVerdicts(ParsedSchema old, ParsedSchema current, String backward, String forward) {
        assertThat(verdict(current.checkCompatibility(old, BACKWARD)))
                .as("backward")
                .isEqualTo(backward);
        assertThat(verdict(current.checkCompatibility(old, FORWARD)))
                .as("forward")
                .isEqualTo(forward);
    }

    private static String verdict(CompatibilityReport report) {
        return report.isCompatible() ? "ok" : report.problems().getFirst().path();
    }
}
