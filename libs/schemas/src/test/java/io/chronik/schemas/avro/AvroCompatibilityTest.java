package io.chronik.schemas.avro;

import static io.chronik.schemas.CompatibilityCheck.BACKWARD;
import static io.chronik.schemas.CompatibilityCheck.FORWARD;
import static io.chronik.schemas.avro.TestSchemas.doubling;
import static io.chronik.schemas.avro.TestSchemas.field;
import static io.chronik.schemas.avro.TestSchemas.json;
import static io.chronik.schemas.avro.TestSchemas.parse;
import static io.chronik.schemas.avro.TestSchemas.record;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.schemas.CompatibilityReport;
import io.chronik.schemas.Incompatibility;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.SchemaSource.Dependency;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// The cases follow "Schema Resolution" and "Aliases" in the Avro specification.
class AvroCompatibilityTest {
    private static final String ID = field("id", "'int'");

    enum Compatible {
        FULLY,
        BACKWARD_ONLY,
        FORWARD_ONLY,
        NOT
    }

    record Change(String name, Compatible compatible, String from, String to) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Change> changes() {
        String withOptional = record("R", ID, field("n", "'int'", "0"));
        String withRequired = record("R", ID, field("n", "'int'"));
        String renamedField = "{'name':'key','type':'int','aliases':['id']}";
        return Stream.of(
                fully("string to bytes", "'string'", "'bytes'"),
                backward("int to long", "'int'", "'long'"),
                backward("int to float", "'int'", "'float'"),
                backward("int to double", "'int'", "'double'"),
                backward("long to float", "'long'", "'float'"),
                backward("long to double", "'long'", "'double'"),
                backward("float to double", "'float'", "'double'"),
                never("int to string", "'int'", "'string'"),
                never("boolean to int", "'boolean'", "'int'"),
                fully("field with a default added", record("R", ID), withOptional),
                forward("field without a default added", record("R", ID), withRequired),
                forward(
                        "nullable field without a default added",
                        record("R"),
                        record("R", field("n", "['null','int']"))),
                fully("default added", withRequired, withOptional),
                fully("fields reordered", withRequired, record("R", field("n", "'int'"), ID)),
                never("field renamed", record("R", ID), record("R", field("key", "'int'"))),
                backward("field renamed with an alias", record("R", ID), record("R", renamedField)),
                never(
                        "alias matches a second field",
                        record("R", ID, field("key", "'int'")),
                        record("R", renamedField)),
                never("record renamed", record("R"), record("S")),
                backward("record renamed with an alias", record("a.R"), aliased(record("b.S"), "a.R")),
                backward("alias without a namespace", record("R"), aliased(record("b.S"), ".R")),
                fully("namespace changed", record("a.R"), record("b.R")),
                backward("symbol added", symbols("'A'", ""), symbols("'A','B'", "")),
                fully("symbol added to an enum with a default", symbols("'A'", "A"), symbols("'A','B'", "A")),
                fully("symbols reordered", symbols("'A','B'", ""), symbols("'B','A'", "")),
                never("enum to string", symbols("'A'", ""), "'string'"),
                never("fixed resized", fixed("F", 4), fixed("F", 8)),
                never("fixed renamed", fixed("F", 4), fixed("G", 4)),
                never("fixed to bytes", fixed("F", 4), "'bytes'"),
                backward("items promoted", "{'type':'array','items':'int'}", "{'type':'array','items':'long'}"),
                backward("values promoted", "{'type':'map','values':'int'}", "{'type':'map','values':'long'}"),
                never("array to map", "{'type':'array','items':'int'}", "{'type':'map','values':'int'}"),
                backward("made optional", "'int'", "['null','int']"),
                backward("branch added", "['null','int']", "['null','int','string']"),
                fully("branches reordered", "['null','int']", "['int','null']"),
                backward("branch promoted", "['null','int']", "['null','long']"),
                backward("all branches promoted to one type", "['int','float']", "'double'"),
                backward("event type added", "[" + record("A") + "]", "[" + record("A") + "," + record("B") + "]"),
                backward("field of a recursive type promoted", list("'int'"), list("'long'")),
                fully("logical type added", "'int'", "{'type':'int','logicalType':'date'}"));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void changeIsJudgedByTheSpecification(Change change) throws Exception {
        ParsedSchema from = parse(change.from());
        ParsedSchema to = parse(change.to());
        boolean backward = change.compatible() == Compatible.FULLY || change.compatible() == Compatible.BACKWARD_ONLY;
        boolean forward = change.compatible() == Compatible.FULLY || change.compatible() == Compatible.FORWARD_ONLY;

        assertThat(to.checkCompatibility(from, BACKWARD).isCompatible()).isEqualTo(backward);
        assertThat(to.checkCompatibility(from, FORWARD).isCompatible()).isEqualTo(forward);
        assertThat(from.checkCompatibility(to, BACKWARD).isCompatible())
                .as("undone")
                .isEqualTo(forward);
    }

    @Test
    void problemInsideAnOptionalRecordNamesTheFieldTheReasonAndAFix() throws Exception {
        ParsedSchema before = parse(order(record("Line", ID)));
        ParsedSchema after = parse(order(record("Line", ID, field("price", "'long'"))));

        assertThat(after.checkCompatibility(before, BACKWARD).problems())
                .extracting(Incompatibility::message)
                .containsExactly("Order.lines[].price: the new schema adds this field without a default, so it cannot"
                        + " read old data. Give the field a default; if it was renamed, list its old name in"
                        + " \"aliases\".");
        assertThat(before.checkCompatibility(after, FORWARD).problems())
                .extracting(Incompatibility::reason)
                .containsExactly("the new schema removes this field, and the old schema has no default for it");
    }

    @Test
    void changeInAReferenceIsFound() throws Exception {
        ParsedSchema before = parse(order("'Line'"), new Dependency("Line", json(record("Line", ID))));
        ParsedSchema after =
                parse(order("'Line'"), new Dependency("Line", json(record("Line", field("id", "'string'")))));

        assertThat(after.checkCompatibility(before, BACKWARD).problems())
                .extracting(Incompatibility::message)
                .singleElement()
                .asString()
                .startsWith("Order.lines[].id: the old schema writes int, which the new schema cannot read as string");
    }

    @Test
    void otherScaleOrTimeUnitIsAcceptedWithAWarning() throws Exception {
        CompatibilityReport report =
                parse(payment(4, "micros")).checkCompatibility(parse(payment(2, "millis")), BACKWARD);

        assertThat(report.problems()).isEmpty();
        assertThat(report.warnings())
                .satisfiesExactly(
                        scale ->
                                assertThat(scale).startsWith("Payment.sum: the old schema writes decimal with scale 2"),
                        unit -> assertThat(unit).contains("Payment.at", "timestamp-millis", "timestamp-micros"));
    }

    @Test
    void problemWithBillionsOfPathsToItIsReportedOnce() throws Exception {
        ParsedSchema before = parse(doubling(60, record("R0"), ""));
        ParsedSchema after = parse(doubling(60, record("R0", ID), ""));

        assertThat(after.checkCompatibility(before, BACKWARD).problems()).hasSize(1);
    }

    private static Change fully(String name, String from, String to) {
        return new Change(name, Compatible.FULLY, from, to);
    }

    private static Change backward(String name, String from, String to) {
        return new Change(name, Compatible.BACKWARD_ONLY, from, to);
    }

    private static Change forward(String name, String from, String to) {
        return new Change(name, Compatible.FORWARD_ONLY, from, to);
    }

    private static Change never(String name, String from, String to) {
        return new Change(name, Compatible.NOT, from, to);
    }

    private static String aliased(String type, String alias) {
        return "{'aliases':['" + alias + "']," + type.substring(1);
    }

    private static String symbols(String symbols, String defaultSymbol) {
        String fallback = defaultSymbol.isEmpty() ? "" : ",'default':'" + defaultSymbol + "'";
        return "{'type':'enum','name':'E','symbols':[" + symbols + "]" + fallback + "}";
    }

    private static String fixed(String name, int size) {
        return "{'type':'fixed','name':'" + name + "','size':" + size + "}";
    }

    private static String list(String valueType) {
        return record("Node", field("next", "['null','Node']"), field("value", valueType));
    }

    private static String order(String line) {
        return record("Order", field("lines", "['null',{'type':'array','items':" + line + "}]"));
    }

    private static String payment(int scale, String unit) {
        return record(
                "Payment",
                field("sum", "{'type':'bytes','logicalType':'decimal','precision':9,'scale':" + scale + "}"),
                field("at", "{'type':'long','logicalType':'timestamp-" + unit + "'}"));
    }
}
