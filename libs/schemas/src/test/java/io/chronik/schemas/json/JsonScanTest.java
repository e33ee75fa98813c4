package io.chronik.schemas.json;

import static io.chronik.schemas.json.TestSchemas.joined;
import static io.chronik.schemas.json.TestSchemas.json;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.schemas.Strictness;
import io.chronik.schemas.json.graph.JsonTreeReader;
import io.chronik.schemas.json.graph.JsonTreeReader.DuplicateNames;
import io.chronik.schemas.json.graph.JsonTreeReader.MalformedJsonException;
import io.chronik.schemas.json.graph.SchemaGraph;
import io.chronik.schemas.json.graph.SchemaLinker;
import io.chronik.schemas.json.graph.WorkBudget;
import io.chronik.schemas.json.scan.ScanValidator;
import io.chronik.schemas.json.validation.GraphValidator;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/// A scan may accept only what the library accepts. `-Dtest.scale=100` runs a hundred times as many seeds.
class JsonScanTest {
    private static final int SCALE = Integer.getInteger("test.scale", 1);
    private static final int STEPS = 500_000;

    private static final String ORDER = """
            {'type':'object','required':['id','lines','größe'],'additionalProperties':{'type':['boolean','array']},
             'properties':{
              'id':{'type':'string','pattern':'^o-','minLength':3,'maxLength':7},
              'größe':{'enum':['S','é\\n',1.5,100,null]},
              'note':{'oneOf':[{'type':'null'},{'type':'string','maxLength':30}]},
              'parent':{'oneOf':[{'type':'null'},{'$ref':'#/definitions/line'}]},
              'lines':{'type':'array','minItems':1,'maxItems':3,'items':{'$ref':'#/definitions/line'}}},
             'definitions':{'line':{'type':'object','allOf':[
              {'properties':{'count':{'type':'integer','minimum':1,'exclusiveMaximum':1000}},'maxProperties':2},
              {'properties':{'price':{'type':'number','multipleOf':0.01,'maximum':1e20}},'required':['price']}]}}}""";

    private static final List<String> ORDERS = List.of(
            "{'id':'o-1','größe':'S','lines':[{'price':1}]}",
            " {\n'id' : 'o-\\u00e4😀€', 'größe':'é\\n',\t'lines':[ {'count':2.0,'price':-0.25} ],'a':true,'b':[]}\r\n",
            "{'größe':1e2,'id':'o-\\ud800','note':null,'parent':{'price':12345678901234567890},'lines':[{'price':0}]}",
            "{'id':'o-22','größe':1.50,'note':'\\'\\\\\\/\\b\\f\\r\\t plain text','parent':null,"
                    + "'lines':[{'count':9.99E2,'price':1e-2},{'price':5,'x':{}}],'c':[false,{'a':1,'b':[null]}]}");

    private static final List<byte[]> PIECES = List.of(
                    "22",
                    "5c",
                    "5c75",
                    "2c",
                    "3a",
                    "7b",
                    "7d",
                    "5b",
                    "5d",
                    "2d",
                    "2b",
                    "2e",
                    "30",
                    "31",
                    "39",
                    "65",
                    "45",
                    "61",
                    "62",
                    "20",
                    "09",
                    "0b",
                    "00",
                    "1f",
                    "7f",
                    "80",
                    "bf",
                    "c080",
                    "c280",
                    "e09fbf",
                    "e0a080",
                    "eda080",
                    "ed9fbf",
                    "efbbbf",
                    "f08fbfbf",
                    "f0908080",
                    "f48fbfbf",
                    "f4908080",
                    "f5",
                    "ff",
                    "6e756c6c")
            .stream()
            .map(HexFormat.of()::parseHex)
            .toList();

    private record Both(SchemaGraph graph, ScanValidator scan, GraphValidator library) {
        static Both of(String schema) throws Exception {
            SchemaGraph graph = SchemaLinker.link(JsonTreeReader.reread(json(schema)), Map.of(), Strictness.LENIENT);
            return new Both(graph, new ScanValidator(graph), GraphValidator.forRoot(graph));
        }

        boolean scans(String payload) {
            return scan.accepts(TestSchemas.bytes(json(payload)), WorkBudget.forComparing());
        }

        boolean scans(byte[] payload, int steps) {
            return scan.accepts(ByteBuffer.wrap(payload), budgetOf(steps));
        }

        boolean libraryAccepts(byte[] payload, int steps) {
            try {
                String text =
                        UTF_8.newDecoder().decode(ByteBuffer.wrap(payload)).toString();
                return library.firstViolation(
                                graph.root(), JsonTreeReader.read(text, DuplicateNames.REJECT), budgetOf(steps))
                        .isEmpty();
            } catch (CharacterCodingException | MalformedJsonException _) {
                return false;
            }
        }

        /// Returns whether the scan accepts `payload`. The library then must, with the least budget that the scan
        /// needs.
        boolean compare(byte[] payload, String schema) {
            if (!scans(payload, STEPS)) return false;
            int steps = 0;
            for (int bit = Integer.highestOneBit(STEPS); bit > 0; bit /= 2)
                if (steps + bit < STEPS && !scans(payload, steps + bit)) steps += bit;
            assertThat(libraryAccepts(payload, steps + 1))
                    .as(() -> schema + ": " + new String(payload, UTF_8) + ", "
                            + HexFormat.of().formatHex(payload))
                    .isTrue();
            return true;
        }

        private static WorkBudget budgetOf(int steps) {
            WorkBudget budget = WorkBudget.forValidating(0);
            budget.spend(STEPS - steps);
            return budget;
        }
    }

    @Test
    void ordinaryPayloadsNeedNoTree() throws Exception {
        Both order = Both.of(ORDER);

        assertThat(ORDERS).allMatch(payload -> order.compare(json(payload).getBytes(UTF_8), "order"));
    }

    @Test
    void whatAScanAcceptsTheLibraryAcceptsWithinTheSameBudget() throws Exception {
        int accepted = 0;
        int seeds = 1_000 * SCALE;
        for (int seed = 0; seed < seeds; seed++) {
            var random = new RandomSchemas(seed);
            String schema = "{D2020," + random.schema(1 + seed % 3).toString().substring(1);
            Both both = Both.of(schema);
            for (int i = 0; i < 20; i++) if (both.compare(json(random.value(3)).getBytes(UTF_8), schema)) accepted++;
        }
        assertThat(accepted).isGreaterThan(3 * seeds);
    }

    @Test
    void aDamagedPayloadIsAcceptedOnlyIfTheLibraryAcceptsIt() throws Exception {
        List<String> schemas = List.of(ORDER, "true");
        List<Both> validators = List.of(Both.of(schemas.get(0)), Both.of(schemas.get(1)));
        int accepted = 0;
        int seeds = 20_000 * SCALE;
        for (int seed = 0; seed < seeds; seed++) {
            Random random = new Random(seed * 0x9e3779b97f4a7c15L);
            byte[] payload = json(ORDERS.get(random.nextInt(ORDERS.size()))).getBytes(UTF_8);
            for (int i = random.nextInt(2); i >= 0; i--) payload = damaged(payload, random);
            if (validators.get(seed % 2).compare(payload, schemas.get(seed % 2))) accepted++;
        }
        assertThat(accepted).isBetween(seeds / 50, seeds / 2);
    }

    @Test
    void aRepeatedNameIsNotAcceptedAtAnyDepthOrInAnySpelling() throws Exception {
        Both any = Both.of("true");
        String many = joined(300, i -> "'property " + i + "':{'a':1}");

        assertThat(any.scans("{" + many + "}")).isTrue();
        assertThat(List.of(
                        "{" + many + ",'property 7':1}", "{'a':{'b':1},'a':2}", "[{'':1,'':2}]", "{'a':1,'\\u0061':2}"))
                .noneMatch(any::scans);
    }

    @Test
    void aNameThatUtf8CannotHoldIsNotTakenForAnother() throws Exception {
        assertThat(Both.of("{'required':['\\ud800']}").scans("{'?':1}")).isFalse();
    }

    @Test
    void theLimitsOfATreeHoldForAScan() throws Exception {
        Both any = Both.of("true");
        Both chain = Both.of("{'items':" + "{'allOf':[".repeat(6) + "{'$ref':'#'}" + "]}".repeat(6) + "}");
        String deepest = "[".repeat(100) + "]".repeat(100);

        assertThat(any.scans(deepest)).isTrue();
        assertThat(any.scans("[" + deepest + "]")).isFalse();
        assertThat(chain.scans("[[[]]]")).isTrue();
        assertThat(chain.libraryAccepts(deepest.getBytes(UTF_8), STEPS)).isFalse();
        assertThat(chain.scans(deepest)).isFalse();
        assertThat(any.scans("[" + joined(JsonTreeReader.MAX_VALUES - 1, _ -> "0") + "]"))
                .isTrue();
        assertThat(any.scans("[" + joined(JsonTreeReader.MAX_VALUES, _ -> "0") + "]"))
                .isFalse();
        assertThat(List.of("1e501", "1".repeat(501), "{'" + "n".repeat(50_001) + "':1}"))
                .noneMatch(any::scans);
    }

    @Test
    void justBeyondACapOfTheScanTheLibraryDecides() throws Exception {
        assertCap(2, _ -> "true", digits -> "1e" + "1".repeat(digits));
        assertCap(64, _ -> "true", "1"::repeat);
        assertCap(1024, _ -> "true", bytes -> "{'" + "n".repeat(bytes - 2) + "':1}");
        assertCap(1024, _ -> "true", count -> "{" + joined(count, i -> "'p" + i + "':1") + "}");
        assertCap(32, count -> "{'allOf':[" + joined(count - 1, _ -> "{'minimum':0}") + "]}", _ -> "1");
        // Their hashes have the same slot in a table of properties.
        String[] colliding =
                "p51 p323 p378 p610 p665 p952 p1113 p1482 p1663 p1844 p2009 p2100 p2197 p2378 p2559 p2650 p2831"
                        .split(" ", -1);
        assertCap(
                16,
                count -> "{'properties':{" + joined(count, i -> "'" + colliding[i] + "':{'minimum':0}") + "}}",
                _ -> "{'" + colliding[0] + "':1}");
    }

    private static void assertCap(int cap, IntFunction<String> schema, IntFunction<String> payload) throws Exception {
        assertThat(Both.of(schema.apply(cap)).scans(payload.apply(cap))).isTrue();
        assertThat(Both.of(schema.apply(cap + 1)).scans(payload.apply(cap + 1))).isFalse();
        assertThat(TestSchemas.verdict(TestSchemas.parse(schema.apply(cap + 1)), payload.apply(cap + 1)))
                .isEqualTo(TestSchemas.VALID);
    }

    private static byte[] damaged(byte[] payload, Random random) {
        int from = random.nextInt(payload.length + 1);
        int to = Math.min(payload.length, from + (random.nextInt(20) == 0 ? payload.length : random.nextInt(3)));
        var bytes = new ByteArrayOutputStream();
        bytes.write(payload, 0, from);
        if (random.nextInt(5) > 0) bytes.writeBytes(PIECES.get(random.nextInt(PIECES.size())));
        bytes.write(payload, to, payload.length - to);
        return bytes.toByteArray();
    }
}
