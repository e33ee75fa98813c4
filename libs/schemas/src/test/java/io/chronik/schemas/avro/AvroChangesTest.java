package io.chronik.schemas.avro;

import static io.chronik.schemas.avro.TestSchemas.field;
import static io.chronik.schemas.avro.TestSchemas.record;

import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.change.ChangeAssertions;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class AvroChangesTest {
    private static final String A = record("A", field("f0", "'int'"), field("f1", "['null','string']", "null"));

    /// Types that a later version can put in each other's place.
    private static final List<List<String>> FAMILIES = List.of(
            List.of(
                    "'int'",
                    "'long'",
                    "'float'",
                    "'double'",
                    logical("int", "date"),
                    logical("int", "time-millis"),
                    logical("long", "timestamp-millis"),
                    logical("long", "local-timestamp-nanos"),
                    "{'type':'int','connect.name':'io.debezium.time.Date'}",
                    "{'type':'long','connect.name':'io.debezium.time.MicroTimestamp'}",
                    "['int','double']",
                    "['float','long','string']",
                    "['null'," + logical("int", "date") + ",'long']"),
            List.of(
                    "'string'",
                    "'bytes'",
                    "['string','bytes']",
                    "{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}",
                    "{'type':'bytes','connect.name':'org.apache.kafka.connect.data.Decimal','connect.parameters':{'scale':'1'}}",
                    "{'type':'string','connect.name':'io.debezium.time.IsoDate'}"),
            Stream.of("", ",'logicalType':'uuid'", ",'logicalType':'decimal','precision':30,'scale':3")
                    .map(more -> "{'type':'fixed','name':'F','size':16" + more + "}")
                    .toList(),
            List.of(
                    A,
                    "[" + A + "," + A.replace("'A'", "'B'") + "]",
                    "[" + A + "," + A.replace("'A'", "'C','aliases':['B']") + "]",
                    "['null'," + A + "," + record("B", field("f0", "'int'")) + "]",
                    "[" + A + "," + record("B", field("f0", "'long'"), field("f2", "'int'", "3")) + "]",
                    "[{'type':'map','values':'int'}," + A + "]"));

    @Test
    void typedFormsFollowAnyLaterVersions() throws Exception {
        Random random = new Random(1);
        ChangeAssertions changes = new ChangeAssertions(random);
        for (int seed = 0; seed < 600 * TestSchemas.SCALE; seed++) {
            List<String> family = FAMILIES.get(random.nextInt(FAMILIES.size()));
            List<ParsedSchema> versions = new ArrayList<>();
            for (int version = 0; version < 4; version++) {
                String text = seed % 2 == 0
                        ? RandomAvro.schema(seed, random.nextInt(3)).toString().replace('"', '\'')
                        : record("R", field("f0", family.get(random.nextInt(family.size()))));
                versions.add(TestSchemas.parse(version == 0 ? text : changed(text, random)));
            }
            Schema writer = new Schema.Parser().parse(versions.getFirst().canonicalText());
            List<byte[]> payloads = new ArrayList<>();
            while (payloads.size() < 5)
                payloads.add(AvroPropertiesTest.binary(writer, RandomAvro.value(writer, random, 3)));
            changes.checkHistory(versions, payloads);
        }
        changes.assertVariety();
    }

    /// Renames some fields, and puts fields with defaults before others.
    private static String changed(String schema, Random random) {
        return Pattern.compile("\\{'name':'f(\\d)'").matcher(schema).replaceAll(_ -> switch (random.nextInt(14)) {
            case 0, 1 -> "{'name':'g$1','aliases':['f$1']";
            case 2 -> "{'name':'h$1','aliases':['g$1']";
            case 3 -> field("d$1", "'int'", Integer.toString(random.nextInt(2))) + ",$0";
            case 4 -> field("e$1", "'double','aliases':['d$1']", "1.0") + ",$0";
            default -> "$0";
        });
    }

    private static String logical(String type, String name) {
        return "{'type':'" + type + "','logicalType':'" + name + "'}";
    }
}
