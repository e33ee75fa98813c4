package io.chronik.schemas.json;

import static io.chronik.schemas.json.TestSchemas.VALID;
import static io.chronik.schemas.json.TestSchemas.joined;
import static io.chronik.schemas.json.TestSchemas.json;
import static io.chronik.schemas.json.TestSchemas.parse;
import static io.chronik.schemas.json.TestSchemas.reference;
import static io.chronik.schemas.json.TestSchemas.verdict;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.schemas.CompatibilityCheck;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.Strictness;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Without its limit, each case overflows the stack or takes very long. The timeout only ends such a run.
@Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
class JsonSchemaLimitsTest {
    @Test
    void nestingIsLimitedInSchemasAndPayloads() throws Exception {
        ParsedSchema recursive = parse("{'anyOf':[{'type':'null'},{'type':'array','items':{'$ref':'#'}}]}");

        assertThat(verdict(recursive, "[".repeat(100) + "]".repeat(100))).isEqualTo(VALID);
        assertThat(verdict(recursive, "[".repeat(100_000))).contains("column 101", "nested more than 100");
        assertThat(verdict(parse("{D2020,'not':" + "{'not':".repeat(98) + "{}" + "}".repeat(99)), "1"))
                .endsWith("(not)");
        assertThatThrownBy(() -> parse("{'not':".repeat(5_000) + "{}" + "}".repeat(5_000)))
                .hasMessageContaining("nested more than 100");
    }

    @Test
    void longChainsOfReferencesDoNotOverflowTheStack() throws Exception {
        assertThatThrownBy(() -> parse(chain(3_000, "NEXT", "{}"))).hasMessageContaining("a chain of more than 100");

        ParsedSchema manyPerLevel = parse(chain(45, "{'anyOf':[NEXT]}", "{'items':{'$ref':'#'}}"));
        assertThat(verdict(manyPerLevel, "[".repeat(99) + "]".repeat(99))).contains("more than 600 keywords deep");

        ParsedSchema deep = parse(chain(1_000, "{'properties':{'a':NEXT}}", "{'type':'string'}"));
        ParsedSchema changed = parse(chain(1_000, "{'properties':{'a':NEXT}}", "{'type':'null'}"));
        assertThat(firstProblem(changed, deep)).contains("cannot be finished");
    }

    @Test
    void exponentialValidationEndsWithAnError() throws Exception {
        ParsedSchema doubling = parse(chain(45, "{'allOf':[NEXT,NEXT]}", "{}"));
        ParsedSchema doublingPerLevel = parse("{'allOf':[{'items':{'$ref':'#'}},{'items':{'$ref':'#'}}]}");

        assertThat(verdict(doubling, "1"))
                .isEqualTo("$: cannot be checked against the schema, because it takes too many steps");
        assertThat(verdict(doublingPerLevel, "[".repeat(60) + "]".repeat(60))).contains("too many steps");
    }

    @Test
    void exponentialComparisonEndsWithAProblem() throws Exception {
        String unions = joined(40, i -> "{'anyOf':[{'minLength':" + i + "},{'minimum':" + i + "}]}");

        assertThat(firstProblem(parse("{'type':'null'}"), parse("{'allOf':[" + unions + "]}")))
                .contains("too many steps");
    }

    @Test
    void patternsDoNotBacktrackOrExplode() throws Exception {
        assertThat(verdict(parse("{'pattern':'^(a+)+$'}"), "'" + "a".repeat(10_000) + "!'"))
                .endsWith("(pattern)");
        assertThat(verdict(parse("{'patternProperties':{'^(a+)+$':false}}"), "{'" + "a".repeat(100) + "!':1}"))
                .isEqualTo(VALID);
        assertThat(verdict(parse("{'pattern':'.{999}b'}"), "'" + "a".repeat(200_000) + "'"))
                .contains("too many steps");
        assertThat(verdict(parse("{'pattern':'((a{1000}){1000}){1000}'}"), "'a'"))
                .endsWith("(pattern)");
        assertThat(verdict(parse("{'pattern':'^(a+(?=a))+$'}"), "'" + "a".repeat(10_000) + "!'"))
                .endsWith("(pattern)");
        assertThat(verdict(parse("{'pattern':'^(?=.*b)(a|b)+$'}"), "'" + "a".repeat(20_000) + "b'"))
                .isEqualTo(VALID);
        for (String unsupported : new String[] {"(((a?){1000}){1000}){1000}", "(a)\\\\1", "(?i)[a-\\\\uffff]"}) {
            assertThat(verdict(parse("{'pattern':'" + unsupported + "'}"), "'a'"))
                    .contains("cannot be checked");
        }
        assertThatThrownBy(() -> parse("{'anyOf':[" + joined(300, i -> "{'pattern':'" + i + "a{900}'}") + "]}"))
                .hasMessageContaining("too large in total");
    }

    @Test
    void shortTextDoesNotExpandWithoutBound() throws Exception {
        String ids = "{'$id':'http://a/" + "b".repeat(2_000) + "/','x':[" + joined(2_000, _ -> "{'$id':'c'}") + "]}";
        String values = "{'default':[" + "0,".repeat(260_000) + "0]}";
        String deep = "{'default':" + "[".repeat(98) + "0,".repeat(90_000) + "0" + "]".repeat(98) + "}";

        assertThatThrownBy(() -> parse(ids)).hasMessageContaining("4000000 characters in total");
        assertThatThrownBy(() -> parse(values, reference("a", values))).hasMessageContaining("JSON values in total");
        assertThat(parse(deep).prettyText().length()).isEqualTo(deep.length());
    }

    @Test
    void copiesOfAnEnumForDynamicScopesAreLimited() {
        String scopes = joined(40, i -> "{'$id':'s" + i + "','$dynamicAnchor':'a" + i + "','$ref':'large'}");
        String large = "{'$id':'large','enum':[" + joined(20_000, Integer::toString) + "]}";

        assertThatThrownBy(() ->
                        parse("{D2020,'$id':'http://a/','anyOf':[" + scopes + "],'$defs':{'large':" + large + "}}"))
                .hasMessageContaining("more than 100000 subschemas");
    }

    @Test
    void hugeNumbersAreRejectedBeforeAnyArithmetic() throws Exception {
        ParsedSchema schema = parse("{'multipleOf':1e-400,'enum':[1e400]}");

        assertThat(verdict(schema, "10e399")).isEqualTo(VALID);
        assertThat(verdict(schema, "1e999999999")).contains("an exponent beyond 500");
        assertThat(verdict(schema, "1e99999999999")).contains("an exponent beyond 500");
        assertThat(verdict(schema, "9".repeat(100_000))).contains("too long");
    }

    @Test
    void largeOrdinaryPayloadsAndCollidingHashCodesStayWithinTheBudget() throws Exception {
        String colliding = joined(
                1 << 14,
                i -> "'"
                        + Integer.toBinaryString(i | 1 << 14).replace("0", "Aa").replace("1", "BB") + "'");
        ParsedSchema schema = parse("{'uniqueItems':true,'items':{'type':'string','pattern':'^[a-zA-Z]{1,64}$'}}");

        assertThat(verdict(schema, "[" + colliding + "]")).isEqualTo(VALID);
        assertThat(verdict(parse("{}"), "[" + "0,".repeat(500_000) + "0]")).contains("more than 500000 values");
    }

    /// `-Dtest.scale=100` runs a hundred times as many.
    @Test
    void aCorruptedSchemaIsRejectedOrUsable() throws Exception {
        String[] pieces = {
            "\"", "\\\\", "\\\\u", "(", ")", "(?=", "[", "]", "{", "}", "#", "/", "%", "~", "-", "0", "e9", "|", "\\\\c"
        };
        String original = json("{D2020,'$id':'http://a/b','properties':{'a':{'$ref':'#/$defs/x'},'b':{'$ref':'b#y'}},"
                + "'$defs':{'x':{'$anchor':'y','pattern':'^(?!a)[\\\\u0041-z]{1,3}(b|\\\\s)$','multipleOf':1.5,"
                + "'minLength':1,'enum':['bb',3]}},'patternProperties':{'^a[b]?':{'type':['string']}}}");
        ParsedSchema intact = parse(original);
        var random = new Random(1);
        int usable = 0;
        for (int i = 0; i < 1_000 * Integer.getInteger("test.scale", 1); i++) {
            int at = random.nextInt(original.length());
            String text = new StringBuilder(original)
                    .replace(at, at + random.nextInt(3), pieces[random.nextInt(pieces.length)])
                    .toString();
            ParsedSchema schema;
            try {
                schema = JsonSchemas.parse(
                        SchemaSource.of(SchemaType.JSON, text), i % 2 == 0 ? Strictness.STRICT : Strictness.LENIENT);
            } catch (InvalidSchemaException rejected) {
                assertThat(rejected.getMessage()).as(text).containsPattern("line 1|#|\\$");
                continue;
            }
            usable++;
            assertThat(verdict(schema, "{'a':'bb','b':3}")).as(text).matches("valid|\\$.*");
            assertThat(schema.checkCompatibility(schema, CompatibilityCheck.BACKWARD)
                            .problems())
                    .as(text)
                    .isEmpty();
            assertThat(schema.checkCompatibility(intact, CompatibilityCheck.FORWARD)
                            .problems())
                    .allMatch(problem -> problem.path().startsWith("#"));
        }
        assertThat(usable).isGreaterThan(100);
    }

    /// Definitions of the form `link`, in which `NEXT` refers to the following one.
    private static String chain(int length, String link, String last) {
        String definitions = joined(
                length, i -> "'d" + i + "':" + link.replace("NEXT", "{'$ref':'#/definitions/d" + (i + 1) + "'}"));
        return "{'$ref':'#/definitions/d0','definitions':{" + definitions + ",'d" + length + "':" + last + "}}";
    }

    private static String firstProblem(ParsedSchema changed, ParsedSchema old) {
        return changed.checkCompatibility(old, CompatibilityCheck.BACKWARD)
                .problems()
                .getFirst()
                .message();
    }
}
