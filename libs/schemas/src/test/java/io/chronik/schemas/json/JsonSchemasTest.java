package io.chronik.schemas.json;

import static io.chronik.schemas.json.TestSchemas.VALID;
import static io.chronik.schemas.json.TestSchemas.bytes;
import static io.chronik.schemas.json.TestSchemas.json;
import static io.chronik.schemas.json.TestSchemas.parse;
import static io.chronik.schemas.json.TestSchemas.reference;
import static io.chronik.schemas.json.TestSchemas.verdict;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.PayloadCodec;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.Strictness;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class JsonSchemasTest {
    @Test
    void printsCanonicalNormalizedAndPrettyText() throws Exception {
        ParsedSchema schema = parse("{ 'title': 'É',\r\n 'enum': [2.50, '\\ud800'], 'default': {} }");

        assertThat(schema.canonicalText()).isEqualTo(json("{'title':'É','enum':[2.50,'\\ud800'],'default':{}}"));
        assertThat(schema.normalizedText()).isEqualTo(json("{'default':{},'enum':[2.5,'\\ud800'],'title':'É'}"));
        assertThat(schema.prettyText()).startsWith(json("{\n  'title': 'É',\n  'enum': [\n    2.50,\n"));
        assertThat(schema.recordName(List.of())).contains("É");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'type':'string',}                       | line 1, column 18: not valid JSON
        {'type':'string'                         | the JSON ends before
        {} {}                                    | line 1, column 4: more text
        {'type':'string','type':'null'}          | has the property "type" twice
        []                                       | must be an object
        {'properties':{'a':{'type':'text'}}}     | draft-07: $.properties.a.type:
        {'required':'a'}                         | $.required: must be of type array
        {D4,'exclusiveMinimum':1,'minimum':0}    | draft-04: $.exclusiveMinimum: must be of type boolean
        {D2019,'items':{'minLength':-1}}         | $.items.minLength: must be at least 0
        {D2020,'$defs':{'a':{'items':[{}]}}}     | $.$defs.a.items: must be of type
        {'pattern':'a('}                         | #/pattern: "a(" is not a valid pattern
        {'definitions':{'a':{'$ref':'#/b'}}}     | #/definitions/a/$ref: "#/b" is neither
        {'maximum':1e999999999}                  | line 1, column 12: a number has more
        {'$ref':'#'}                             | $ref forms a loop
        {'anyOf':[{'not':{'$ref':'#/anyOf/0'}}]} | $ref forms a loop
        """)
    void anInvalidSchemaIsRejectedWithThePlace(String schema, String message) {
        assertThatThrownBy(() -> parse(schema))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'items':{'properties':{'n':{'minimum':1}}}} | [{'n':1},{'n':0}] | $[1].n: must be at least 1 (minimum)
        {'required':['id']}                  | {}               | $: the property "id" is missing (required)
        {'additionalProperties':false}       | {'x':1}          | $: the property "x" is not allowed (additionalProperties)
        {'additionalProperties':{'const':1}} | {'a\\nb':2}      | $["a\\nb"]: must be 1 (const)
        {'type':['string','null']}           | 1                | $: must be of type null or string (type)
        {'enum':['a',{'x':1,'y':2}]}         | {'y':2.0,'x':1}  | valid
        {'enum':['a','b']}                   | 'secret'         | $: must be "a" or "b" (enum)
        {'pattern':'^a'}                     | 'secret'         | $: must match "^a" (pattern)
        {'uniqueItems':true}                 | [1,1.0]          | $: must not have equal items (uniqueItems)
        {'multipleOf':2}                     | 9007199254740993 | $: must be a multiple of 2 (multipleOf)
        {'multipleOf':0.01}                  | 19.99            | valid
        {'type':'integer'}                   | 1e30             | valid
        {'format':'date'}                    | 'tomorrow'       | valid
        {'oneOf':[{},{}]}                    | 1                | $: must match exactly one branch (oneOf)
        {D4,'maximum':1,'exclusiveMaximum':true} | 1            | $: must be less than 1 (exclusiveMaximum)
        {'items':[{}],'additionalItems':false}   | [1,2]        | $: has more items than the schema allows (items)
        {'$ref':'#/definitions/a','type':'null','definitions':{'a':{}}} | 1 | valid
        {D2019,'$ref':'#/$defs/a','type':'null','$defs':{'a':{}}}       | 1 | $: must be of type null (type)
        {} | {'a':secret}  | line 1, column 6: not valid JSON; check the quotes, commas and brackets
        {} | {'a':1,'a':2} | line 1, column 8: the object has the property "a" twice
        """)
    void aPayloadErrorNamesThePathAndTheKeywordButNotTheValue(String schema, String payload, String expected)
            throws Exception {
        assertThat(verdict(parse(schema), payload)).isEqualTo(expected);
    }

    @Test
    void aUnionReportsItsClosestBranch() throws Exception {
        ParsedSchema schema = parse("{'oneOf':[{'type':'null'},{'properties':{'n':{'type':'integer'}}}]}");

        assertThat(verdict(schema, "{'n':'x'}"))
                .isEqualTo("$: must match exactly one branch (oneOf); in the closest branch, $.n: must be of type"
                        + " integer (type)");
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        ^(?=.*\\\\d)(?!admin).{4,}$ ; user1 ; admin1
        ^(?!\\\\s*$).+              ; a     ; \\u00a0
        ^[\\\\u00e0-\\\\u00ff]+$    ; é     ; e
        ^\\\\ud83d\\\\ude00$        ; 😀    ; x
        ^(?<year>\\\\d{4})[^]$      ; 2024x ; 2024
        ^[[a]\\\\/$                 ; [/    ; b/
        ^\\\\p{Letter}{2,}$         ; éa    ; a1
        ^[\\\\p{gc=Decimal_Number}x]$ ; ٣   ; y
        ^\\\\p{Alphabetic}+$        ; é     ; 1
        ^.{2,5000}$                 ; ab    ; a
        (?<!-)\\\\d$                ; a1    ; a-1
        ^0*(?:\\\\d{0,2}|(?=[\\\\d.]{1,5}0*$)\\\\d*\\\\.\\\\d{0,2})$ ; 19.99 ; 199.99
        (?i)^abc$                   ; ABC   ; abd
        """)
    void patternsFollowEcmaScript(String pattern, String matching, String other) throws Exception {
        ParsedSchema schema = parse("{'pattern':'" + pattern + "'}");

        assertThat(verdict(schema, "'" + matching + "'")).isEqualTo(VALID);
        assertThat(verdict(schema, "'" + other + "'")).endsWith("(pattern)");
    }

    @Test
    void referencesResolveByNameByIdAndRelativeToTheBase() throws Exception {
        ParsedSchema schema = parse(
                "{'$id':'https://shop.example/v1/order.json','properties':{"
                        + "'a':{'$ref':'common types#/definitions/a~1b'},'b':{'$ref':'https://shop.example/v1/b.json'},"
                        + "'c':{'$ref':'urn:shop:c#count'}}}",
                reference("common types", "{'definitions':{'a/b':{'$ref':'#/definitions/z'},'z':{'const':1}}}"),
                reference("b.json", "{'const':2}"),
                reference("c", "{D2020,'$id':'urn:shop:c','$defs':{'x':{'$anchor':'count','const':3}}}"));

        assertThat(verdict(schema, "{'a':1,'b':2,'c':3}")).isEqualTo(VALID);
        assertThat(verdict(schema, "{'a':0}")).startsWith("$.a: must be 1");
        assertThat(verdict(schema, "{'b':0}")).startsWith("$.b: must be 2");
        assertThat(verdict(schema, "{'c':0}")).startsWith("$.c: must be 3");
    }

    @Test
    void aDynamicReferenceLeadsToTheOutermostAnchor() throws Exception {
        ParsedSchema schema = parse(
                "{D2020,'$dynamicAnchor':'node','$ref':'tree','maxItems':1}",
                reference("tree", "{D2020,'$dynamicAnchor':'node','items':{'$dynamicRef':'#node'}}"));

        assertThat(verdict(schema, "[[1,2]]")).startsWith("$[0]: must have a size of at most 1");
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void neverFetchesAUrlAFileOrAClasspathResource(@TempDir Path directory) throws Exception {
        Path file = Files.writeString(directory.resolve("any.json"), "{}");
        try (var server =
                ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0))) {
            server.configureBlocking(false);
            String url = "http://127.0.0.1:" + server.socket().getLocalPort() + "/any.json";

            for (String target : List.of(url, file.toUri().toString(), "classpath:draft-07/schema")) {
                String text = json("{'$ref':'" + target + "'}");
                assertThatThrownBy(() -> parse(text)).hasMessageContaining("never fetched");
                assertThat(verdict(imported(text), "{}")).contains("is not among its references");
            }
            assertThat(verdict(parse("{'$schema':'" + url + "','$id':'" + url + "'}"), "{}"))
                    .isEqualTo(VALID);

            assertThat(server.accept()).isNull();
        }
    }

    @Test
    void anImportedSchemaKeepsTheKeywordsThatAreWellFormed() throws Exception {
        ParsedSchema schema = imported(json("{'required':true,'minLength':'2','type':'object','type':'string'}"));

        assertThat(verdict(schema, "'a'")).isEqualTo(VALID);
        assertThat(verdict(schema, "{}")).endsWith("(type)");
    }

    @Test
    void decodesWithoutTheSchemaAndEncodesWithIt() throws Exception {
        PayloadCodec codec = parse("{'required':['id']}").codec(List.of());
        ByteBuffer payload = bytes(json("..{ 'n': 0.00000010 }")).position(2);

        assertThat(codec.toJson(payload)).isEqualTo(json("{'n':0.00000010}"));
        assertThat(payload.position()).isEqualTo(2);
        assertThat(new String(codec.fromJson(json("{ 'id': 'é' }")), StandardCharsets.UTF_8))
                .isEqualTo(json("{'id':'é'}"));
        assertThatThrownBy(() -> codec.fromJson("{}")).isInstanceOf(InvalidPayloadException.class);
        assertThatThrownBy(() -> codec.toJson(ByteBuffer.wrap(new byte[] {'"', (byte) 0xC3, '"'})))
                .hasMessage("byte 1: the JSON is not valid UTF-8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {'at':'2024-03-04 10:00:00.5+00'}           | {'at':'2024-03-04T10:00:00.5Z'}
        {'at':'2016-12-31T23:59:60.1234567891Z'}    | {'at':'2016-12-31T23:59:60.1234567891Z'}
        {'at':null,'free':'soon','other':'x'}       | {'at':null,'free':'soon','other':'x'}
        {'at':'2024-03-04 10:00:00'}                | $.at: must be a timestamp with a time zone
        {'at':'2024-02-30T10:00:00Z'}               | $.at: must be a timestamp
        {'days':['2024-03-04','04.03.2024']}        | $.days[1]: must be a date
        """)
    void newRecordsHaveValidDatesAndTimestamps(String value, String expected) throws Exception {
        PayloadCodec codec = parse("{'properties':{'at':{'type':['string','null'],'format':'date-time'},"
                        + "'days':{'type':'array','items':{'type':'string','format':'date'}},"
                        + "'free':{'anyOf':[{'type':'string','format':'date'},{'minLength':1}]}}}")
                .codec(List.of());

        if (expected.startsWith("$"))
            assertThatThrownBy(() -> codec.fromJson(json(value))).hasMessageStartingWith(expected);
        else
            assertThat(codec.fromJson(json(value)))
                    .asString(StandardCharsets.UTF_8)
                    .isEqualTo(json(expected));
    }

    private static ParsedSchema imported(String text) throws InvalidSchemaException {
        return JsonSchemas.parse(SchemaSource.of(SchemaType.JSON, text), Strictness.LENIENT);
    }
}
