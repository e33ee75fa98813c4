package io.chronik.schemas.json;

import static io.chronik.schemas.json.TestSchemas.parse;
import static io.chronik.schemas.json.TestSchemas.reference;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.schemas.CompatibilityCheck;
import io.chronik.schemas.CompatibilityCheck.Direction;
import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.Incompatibility;
import io.chronik.schemas.ParsedSchema;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class JsonCompatibilityTest {
    /// Change | old | new | backward | forward. A result is `ok`, `warn`, or the path of the first problem.
    private static final String CASES = """
        annotations | {'title':'a','default':1} | {'title':'b','description':'c','format':'date'} | ok | ok
        integer to number | {'type':'integer'} | {'type':'number'} | ok | #/type
        nullable | {'type':'string'} | {'type':['string','null']} | ok | #/type
        other type | {'type':'string'} | {'type':'integer'} | #/type | #/type
        type added | {} | {'type':'string'} | #/type | ok
        false to true | false | true | ok | #/type
        minimum raised | {'minimum':1} | {'minimum':2} | #/minimum | ok
        maximum raised | {'maximum':1} | {'maximum':2} | ok | #/maximum
        bound made exclusive | {'maximum':1} | {'exclusiveMaximum':1} | #/exclusiveMaximum | ok
        same integers | {'type':'integer','minimum':1} | {'type':'integer','exclusiveMinimum':0} | ok | ok
        draft 4 to 7 | {D4,'minimum':1,'exclusiveMinimum':true} | {'exclusiveMinimum':1.0} | ok | ok
        bound of another type | {'type':'string'} | {'type':'string','minimum':1} | ok | ok
        multipleOf divided | {'multipleOf':0.1} | {'multipleOf':0.05} | ok | #/multipleOf
        maxLength added | {'type':'string'} | {'type':'string','maxLength':5} | #/maxLength | ok
        minLength lowered | {'minLength':2} | {'minLength':1} | ok | #/minLength
        pattern added | {} | {'pattern':'^a'} | #/pattern | ok
        pattern changed | {'pattern':'^a'} | {'pattern':'^b'} | #/pattern | #/pattern
        enum extended | {'enum':['a']} | {'enum':['b','a']} | ok | #
        enum added | {'type':'string'} | {'type':'string','enum':['a']} | #/enum | ok
        const to enum | {'const':1} | {'enum':[1.0,2]} | ok | #
        const changed | {'const':'a'} | {'const':'b'} | # | #
        open, added | {'properties':{}} | {'properties':{'a':STRING}} | #/properties/a | ok
        open, added without constraints | {'properties':{}} | {'properties':{'a':{}}} | ok | ok
        open, removed | {'properties':{'a':STRING}} | {} | ok | #/properties/a
        closed, added | {CLOSED} | {'properties':{'a':STRING},CLOSED} | ok | #/properties/a
        closed, removed | {'properties':{'a':STRING},CLOSED} | {CLOSED} | #/properties/a | ok
        closed, required added | {CLOSED} | {'properties':{'a':STRING},'required':['a'],CLOSED} \
            | #/properties/a | #/properties/a
        closed, required added with default | {CLOSED} \
            | {'properties':{'a':{'default':1}},'required':['a'],CLOSED} | warn | #/properties/a
        made required | {'properties':{'a':STRING}} | {'properties':{'a':STRING},'required':['a']} | #/properties/a | ok
        opened | {CLOSED} | {} | ok | #/additionalProperties
        opened with a property | {CLOSED} | {'properties':{'a':STRING}} | ok | #/properties/a
        partially open, added alike | {'additionalProperties':STRING} \
            | {'properties':{'a':STRING},'additionalProperties':STRING} | ok | ok
        partially open, added unlike | {'additionalProperties':STRING} \
            | {'properties':{'a':INTEGER},'additionalProperties':STRING} | #/properties/a/type | #/properties/a/type
        additionalProperties widened | {'additionalProperties':INTEGER} | {'additionalProperties':{'type':'number'}} \
            | ok | #/additionalProperties/type
        added under a pattern | {'patternProperties':{'^s_':STRING},CLOSED} \
            | {'properties':{'s_a':STRING},'patternProperties':{'^s_':STRING},CLOSED} | ok | ok
        closed, pattern added | {'patternProperties':{'^s_':STRING},CLOSED} \
            | {'patternProperties':{'^s_':STRING,'^i_':INTEGER},CLOSED} | ok | #/additionalProperties
        open, pattern added | {} | {'patternProperties':{'^s':STRING}} | #/patternProperties/^s/type | ok
        nested | {'properties':{'a':{'items':INTEGER}}} | {'properties':{'a':{'items':STRING}}} \
            | #/properties/a/items/type | #/properties/a/items/type
        maxProperties added | {} | {'maxProperties':3} | #/maxProperties | ok
        propertyNames narrowed | {'propertyNames':{'maxLength':5}} | {'propertyNames':{'maxLength':3}} \
            | #/propertyNames/maxLength | ok
        dependency extended | {'dependencies':{'a':['b']}} | {'dependencies':{'a':['b','c']}} | #/dependencies/a | ok
        dependency respelled | {'dependencies':{'a':['b']}} | {D2019,'dependentRequired':{'a':['b']}} | ok | ok
        dependent schema added | {} | {'dependencies':{'a':{'minProperties':2}}} | #/dependencies/a/minProperties | ok
        unevaluated, added | {D2020,'allOf':[{'properties':{'a':STRING}}],'unevaluatedProperties':false} \
            | {D2020,'allOf':[{'properties':{'a':STRING,'b':STRING}}],'unevaluatedProperties':false} \
            | ok | #/properties/b
        items widened | {'items':INTEGER} | {'items':{'type':'number'}} | ok | #/items/type
        open tuple extended | {'items':[STRING]} | {'items':[STRING,INTEGER]} | #/items/1 | ok
        closed tuple extended | {'items':[STRING],'additionalItems':false} \
            | {'items':[STRING,INTEGER],'additionalItems':false} | ok | #/items/1/type
        tuple respelled | {'items':[STRING],'additionalItems':false} | {D2020,'prefixItems':[STRING],'items':false} \
            | ok | ok
        uniqueItems added | {} | {'uniqueItems':true} | #/uniqueItems | ok
        minItems raised | {'minItems':1} | {'minItems':2} | #/minItems | ok
        contains widened | {'contains':INTEGER} | {'contains':{'type':'number'}} | ok | #/contains
        branch added | {'oneOf':[STRING,INTEGER]} | {'oneOf':[{'type':'null'},INTEGER,STRING]} | ok | #/oneOf
        wrapped in a union | STRING | {'anyOf':[{'type':'null'},STRING]} | ok | #/type
        types to branches | {'type':['string','integer']} | {'oneOf':[STRING,INTEGER]} | ok | ok
        branch narrowed | {'anyOf':[STRING,INTEGER]} | {'anyOf':[{'type':'string','maxLength':1},INTEGER]} \
            | #/anyOf/0/maxLength | ok
        tagged branch added | {'oneOf':[TAG_A]} | {'oneOf':[TAG_A,TAG_B]} | ok | #/oneOf
        overlapping branch added | {'oneOf':[TAG_A]} | {'oneOf':[TAG_A,{'type':'object'}]} | warn | #/oneOf/0/properties/t
        anyOf to oneOf | {'anyOf':[INTEGER,{'type':'number'}]} | {'oneOf':[INTEGER,{'type':'number'}]} | #/oneOf | ok
        allOf extended | {'allOf':[STRING]} | {'allOf':[STRING,{'minLength':1}]} | #/minLength | ok
        allOf merged | {'allOf':[STRING,{'minLength':1}]} | {'type':'string','minLength':1} | ok | ok
        not narrowed | {'not':{'type':'number'}} | {'not':INTEGER} | ok | #/not
        then narrowed | {'if':STRING,'then':{'minLength':1}} | {'if':STRING,'then':{'minLength':2}} \
            | #/then/minLength | ok
        moved to a definition | {'items':STRING} | {'items':{'$ref':'#/definitions/s'},'definitions':{'s':STRING}} \
            | ok | ok
        recursive, widened | {'properties':{'n':INTEGER,'next':{'$ref':'#'}}} \
            | {'properties':{'n':{'type':'number'},'next':{'$ref':'#'}}} | ok | #/properties/n/type
        """;

    static Stream<Arguments> cases() {
        return CASES.replace("STRING", "{'type':'string'}")
                .replace("INTEGER", "{'type':'integer'}")
                .replace("CLOSED", "'additionalProperties':false")
                .replace("TAG_A", "{'type':'object','properties':{'t':{'const':'a'}},'required':['t']}")
                .replace("TAG_B", "{'type':'object','properties':{'t':{'const':'b'}},'required':['t']}")
                .lines()
                .map(line -> Arguments.of((Object[]) line.split(" +\\| +")));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void followsTheRulesInBothDirections(String change, String old, String changed, String backward, String forward)
            throws Exception {
        ParsedSchema oldSchema = parse(old);
        ParsedSchema newSchema = parse(changed);

        assertThat(result(newSchema.checkCompatibility(oldSchema, CompatibilityCheck.BACKWARD)))
                .as("%s, backward", change)
                .isEqualTo(backward);
        assertThat(result(newSchema.checkCompatibility(oldSchema, CompatibilityCheck.FORWARD)))
                .as("%s, forward", change)
                .isEqualTo(forward);
    }

    @Test
    void addingAPropertyToAnOpenObjectIsExplainedAndAllowedIfLenient() throws Exception {
        ParsedSchema old = parse("{'properties':{'id':{'type':'string'}}}");
        ParsedSchema added = parse("{'properties':{'id':{'type':'string'},'note':{'type':'string'}}}");
        var lenient = new CompatibilityCheck(Direction.BACKWARD, true);

        assertThat(added.checkCompatibility(old, CompatibilityCheck.BACKWARD).problems())
                .singleElement()
                .extracting(Incompatibility::message)
                .asString()
                .contains("only the new schema declares the property \"note\"", "the old schema is open", "LENIENT");
        assertThat(result(added.checkCompatibility(old, lenient))).isEqualTo("warn");
    }

    @Test
    void lenientAllowsClosingAnOpenObjectButNotRemovingItsProperties() throws Exception {
        ParsedSchema open = parse("{'properties':{'id':{'type':'string'}}}");
        ParsedSchema closed = parse("{'properties':{'id':{'type':'string'}},'additionalProperties':false}");
        var lenient = new CompatibilityCheck(Direction.BACKWARD, true);

        assertThat(result(closed.checkCompatibility(open, lenient))).isEqualTo("warn");
        assertThat(result(closed.checkCompatibility(open, CompatibilityCheck.BACKWARD)))
                .isEqualTo("#/additionalProperties");
        assertThat(result(parse("{'additionalProperties':false}").checkCompatibility(open, lenient)))
                .isEqualTo("#/properties/id");
    }

    @Test
    void lenientStillRejectsAnotherTypeAndANewRequiredProperty() throws Exception {
        ParsedSchema old = parse("{'oneOf':[{'properties':{'id':{'type':'string'}}}]}");
        var lenient = new CompatibilityCheck(Direction.BACKWARD, true);

        assertThat(result(parse("{'properties':{'id':{'type':'integer'}}}").checkCompatibility(old, lenient)))
                .isEqualTo("#/properties/id/type");
        assertThat(result(parse("{'required':['note']}").checkCompatibility(old, lenient)))
                .isEqualTo("#/properties/note");
    }

    @Test
    void theFixOfAForwardProblemChangesTheNewSchema() throws Exception {
        CompatibilityReport report =
                parse("{}").checkCompatibility(parse("{'required':['id']}"), CompatibilityCheck.FORWARD);

        assertThat(report.problems())
                .extracting(Incompatibility::message)
                .containsExactly("#/properties/id: the old schema requires the property \"id\", which the new schema"
                        + " does not. Keep it in required.");
    }

    @Test
    void aChangeInAReferenceIsFoundThoughTheTextIsTheSame() throws Exception {
        String text = "{'properties':{'price':{'$ref':'money.json'}}}";
        ParsedSchema old = parse(text, reference("money.json", "{'type':'number'}"));
        ParsedSchema narrowed = parse(text, reference("money.json", "{'type':'integer'}"));

        assertThat(result(narrowed.checkCompatibility(old, CompatibilityCheck.BACKWARD)))
                .isEqualTo("#/properties/price/type");
    }

    private static String result(CompatibilityReport report) {
        if (!report.isCompatible()) return report.problems().getFirst().path();
        return report.warnings().isEmpty() ? "ok" : "warn";
    }
}
