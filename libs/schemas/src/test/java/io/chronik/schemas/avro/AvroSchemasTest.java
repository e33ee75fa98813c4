package io.chronik.schemas.avro;

import static io.chronik.schemas.avro.TestSchemas.doubling;
import static io.chronik.schemas.avro.TestSchemas.field;
import static io.chronik.schemas.avro.TestSchemas.json;
import static io.chronik.schemas.avro.TestSchemas.parse;
import static io.chronik.schemas.avro.TestSchemas.record;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.chronik.schemas.InvalidSchemaException;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaLimits;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.SchemaSource.Dependency;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.Strictness;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class AvroSchemasTest {
    private static final Dependency CURRENCY =
            new Dependency("shop.Currency", json("{'type':'enum','name':'shop.Currency','symbols':['EUR']}"));
    private static final Dependency MONEY =
            new Dependency("shop.Money", json(record("shop.Money", field("currency", "'Currency'"))));

    @Test
    void canonicalTextIsCompactWithAttributesInAvrosOrder() throws Exception {
        assertThat(parse("{ 'type' : 'string' }").canonicalText()).isEqualTo("\"string\"");
        assertThat(parse("{'fields': [{'type': 'int', 'name': 'n'}],\r\n /* why */ 'name': 'a.R', 'type': 'record'}")
                        .canonicalText())
                .isEqualTo(json("{'type':'record','name':'R','namespace':'a','fields':[{'name':'n','type':'int'}]}"));
    }

    @Test
    void canonicalTextKeepsEverythingThatTheSchemaSays() throws Exception {
        String text = "{'type':'record','name':'R','doc':'d','fields':["
                + "{'name':'at','type':{'type':'long','logicalType':'timestamp-millis'},'doc':'when','default':1,"
                + "'order':'ignore','aliases':['time'],'pii':true},"
                + "{'name':'e','type':{'type':'enum','name':'E','doc':'e','symbols':['A'],'default':'A','aliases':['F']}},"
                + "{'name':'x','type':'double','default':'NaN'},"
                + "{'name':'next','type':['null','R'],'default':null}],'owner':{'team':'a'},'aliases':['Q']}";

        assertThat(parse(text).canonicalText()).isEqualTo(json(text));
    }

    @Test
    void normalizationSortsPropertiesAndAliasesButNotFields() throws Exception {
        String fields = "'fields':[{'name':'z','type':'int'},{'name':'a','type':'int'}]";
        String sorted = "{'type':'record','name':'R'," + fields + ",'a':{'x':1,'y':2},'b':2,'aliases':['P','Q']}";
        ParsedSchema shuffled =
                parse("{'type':'record','name':'R'," + fields + ",'b':2,'a':{'y':2,'x':1},'aliases':['Q','P']}");

        assertThat(shuffled.canonicalText()).isNotEqualTo(json(sorted));
        assertThat(shuffled.normalizedText()).isEqualTo(json(sorted));
    }

    @Test
    void referencedTypesAreNamedExceptInTheResolvedFormat() throws Exception {
        String text = record("Order", field("total", "'shop.Money'"));

        ParsedSchema order = parse(text, CURRENCY, MONEY);

        assertThat(order.canonicalText()).isEqualTo(json(text));
        assertThat(order.normalizedText()).isEqualTo(json(text));
        String resolved = order.formatted("resolved").orElseThrow();
        assertThat(parse(resolved).canonicalText()).contains(json("'symbols':['EUR']"));
        assertThat(order.formatted("serialized")).isEmpty();
    }

    @Test
    void schemaMayBeJustAReferenceOrAUnionOfReferences() throws Exception {
        assertThat(parse("['shop.Money','shop.Currency']", CURRENCY, MONEY).canonicalText())
                .isEqualTo(json("['shop.Money','shop.Currency']"));
        assertThat(parse("{'type':'shop.Money'}", CURRENCY, MONEY).canonicalText())
                .isEqualTo("\"shop.Money\"");
    }

    @Test
    void schemaMayRepeatTheDefinitionOfAReferencedType() throws Exception {
        ParsedSchema schema = parse(record("R", field("c", CURRENCY.text())), CURRENCY);

        assertThat(schema.canonicalText()).isEqualTo(json(record("R", field("c", "'shop.Currency'"))));
    }

    @Test
    void recursiveSchemaMayBeReferredToUnderTwoNames() throws Exception {
        String node = json(record("a.Node", field("next", "['null','Node']")));

        assertThat(parse("'a.Node'", new Dependency("a.Node", node), new Dependency("node.avsc", node))
                        .canonicalText())
                .isEqualTo(json("'a.Node'"));
    }

    @Test
    void namesOfReferencesCountTowardsTheLimit() {
        String aliases = "','aliases':[" + "'a',".repeat(30_000) + "'a']}";
        Dependency first = new Dependency("A", json("{'type':'fixed','size':1,'name':'A" + aliases));

        assertThatThrownBy(() -> parse("{'type':'fixed','size':1,'name':'B" + aliases, first))
                .hasMessageStartingWith("B: the schema and its references have more than 50000");
    }

    @Test
    void errorInAReferenceNamesTheReference() {
        assertThatThrownBy(() -> parse("'shop.Money'", MONEY))
                .hasMessageStartingWith("in the reference shop.Money: Money.currency: the type \"Currency\" is not");
    }

    @Test
    void prettyTextHasOneAttributeOnEachLine() throws Exception {
        assertThat(parse("{'type':'enum','name':'E','symbols':['A']}").prettyText())
                .isEqualTo(json("{\n  'type': 'enum',\n  'name': 'E',\n  'symbols': [\n    'A'\n  ]\n}"));
    }

    static Stream<Arguments> invalidSchemas() {
        String inner = "{'type':'array','items':" + record("Line", field("n", "'integer'")) + "}";
        String longName = "n".repeat(990) + ".R";
        String many = "'a',".repeat(50_000) + "'a'";
        String padded =
                record("A", field("f", "{'type':'fixed','name':'F','size':16100000}", "''"), field("missing", "'int'"));
        return Stream.of(
                arguments("{'type':\n 'record',,}", "line 2, column 1"),
                arguments("{'type':'int'", "line 1, column 14: not valid JSON"),
                arguments("'int' 'long'", "line 1, column 7: there is more text"),
                arguments("// nothing", "expected a JSON value"),
                arguments("42", "(top level): expected a type"),
                arguments("'Missing'", "the type \"Missing\" is not defined"),
                arguments(record("Order", field("lines", inner)), "Order.lines[].n: the type \"integer\" is not"),
                arguments(record("R", field("u", "['int','int']")), "R.u: Duplicate in union"),
                arguments(record("R", field("e", "{'type':'enum','name':'E'}")), "R.e: Enum has no symbols"),
                arguments(record("R", field("a", "'int'"), field("a", "'int'")), "R: Duplicate field a"),
                arguments(record("R", "{'name':'a','type':'int','order':'up'}"), "R: the order of a field"),
                arguments(record("R", "{'name':'a','type':'int','order':1}"), "R: an attribute has the wrong"),
                arguments(record("R", field("f", "{'type':'fixed','name':'F','size':-1}")), "R.f: "),
                arguments(record("a".repeat(1001)), "longer than 1000 characters"),
                arguments(record("R", field("a".repeat(1001), "'int'")), "longer than 1000 characters"),
                arguments("{'type':'enum','name':'E','symbols':['" + "A".repeat(1001) + "']}", "longer than 1000"),
                arguments(record(longName, field("u", "[" + many + "]")), "4000000 characters in total"),
                arguments("{'type':'fixed','size':1,'name':'" + longName + "','aliases':[" + many + "]}", "in total"),
                arguments("[" + many + "]", "more than 50000 definitions, aliases and uses"),
                arguments(record("R", field("u", "[" + padded + "," + record("B") + "]", "{}")), "too many"),
                arguments(record("R", field("r", "'R'", "{}")), "nested more than 100 levels"),
                arguments(doubling(60, record("R0"), ",'default':{}"), "too many nested defaults"),
                arguments("[".repeat(100_000), "nested more than 100 levels"),
                arguments(nested(SchemaLimits.MAX_DEPTH + 1), "nested more than 100 levels"),
                arguments(chainOfNames(150, 1), "nested more than 100 levels"),
                arguments(chainOfNames(3_000, 1), "more than 200 types are recursive or are used before"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("invalidSchemas")
    void invalidSchemaIsRejectedWithThePlace(String text, String message) {
        assertThatThrownBy(() -> parse(text))
                .isInstanceOf(InvalidSchemaException.class)
                .hasMessageContaining(message);
    }

    static Stream<Arguments> flawedSchemas() {
        return Stream.of(
                arguments(record("R", field("n", "'int'", "'one'")), "R.n: the default is not valid: expected int"),
                arguments(record("R", field("s", "'string'", "null")), "R.s: the default is not valid"),
                arguments(record("R", field("first-name", "'int'")), "R: Illegal character in: first-name"),
                arguments(record("my-shop.R"), "my-shop"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("flawedSchemas")
    void flawIsRejectedInANewSchemaButNotInAnImportedOrReferencedOne(String text, String message) throws Exception {
        assertThatThrownBy(() -> parse(text)).hasMessageContaining(message);

        ParsedSchema imported = AvroSchemas.parse(SchemaSource.of(SchemaType.AVRO, json(text)), Strictness.LENIENT);
        String name = imported.recordName(List.of()).orElseThrow();
        String user = record("User", field("r", "'" + name + "'"));
        assertThat(parse(user, new Dependency(name, json(text))).canonicalText())
                .isEqualTo(json(user));
    }

    @Test
    void typesMayBeNestedUpToTheLimit() throws Exception {
        String text = nested(SchemaLimits.MAX_DEPTH);

        assertThat(parse(text).normalizedText()).isEqualTo(json(text));
    }

    @Test
    void typesMayBeUsedBeforeOrLongAfterTheirDefinition() throws Exception {
        assertThat(parse(chainOfNames(2, 1)).canonicalText())
                .isEqualTo(json("[" + record("R0", field("next", record("R1", field("next", "'R0'")))) + ",'R1']"));
        assertThat(parse(chainOfNames(10_000, -1)).canonicalText()).isEqualTo(json(chainOfNames(10_000, -1)));
    }

    private static String nested(int levels) {
        String type = "'int'";
        for (int i = 0; i < levels; i++) {
            type = record("R" + i, field("f", "['null'," + type + "]"));
        }
        return type;
    }

    /// Flat JSON in which each record holds the one `step` places further on by name, or the first.
    private static String chainOfNames(int length, int step) {
        return IntStream.range(0, length)
                .mapToObj(i -> record("R" + i, field("next", "'R" + Math.max(0, i + step) % length + "'")))
                .collect(Collectors.joining(",", "[", "]"));
    }
}
