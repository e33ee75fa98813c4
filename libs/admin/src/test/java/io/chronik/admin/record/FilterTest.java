package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class FilterTest {
    private static final String VALUE = """
        {"note":{"status":"x"},"status":"paid","total":12.50,"id":9007199254740993,"city":"Z\\u00fcrich",
         "items":[{"name":"green tea"},{"name":"東京 mug"}],"gift":null,"path":"/a/b"}""";

    private static Search.Page search(String filter, String value) {
        Header[] headers = {new RecordHeader("empty", null), new RecordHeader("Source", "web".getBytes(UTF_8))};
        return new MemoryLog(0)
                .add(Compression.NONE, new SimpleRecord(0, "c-17".getBytes(UTF_8), value.getBytes(UTF_8), headers))
                .search(filter, false, 1);
    }

    private static boolean finds(String filter, String value) {
        return !search(filter, value).records().isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                " ",
                "PAID",
                "web c-17",
                "東京",
                "\"green tea\"",
                "\"status\":\"paid\"",
                "/a/b",
                "key:17",
                "header.source:we",
                "header.empty:",
                "value.status=paid",
                "value.status = \"paid\"",
                "value.status!=x",
                "value.total=12.5",
                "value.total>9",
                "value.id>9007199254740992",
                "value.city=Zürich",
                "value.items.name=\"東京 mug\"",
                "value.gift=null",
                "/^c-\\d+$/",
                "/green t.a/ paid",
                "Zürich",
                "value:zürich",
                "/Z.rich/",
                "Z\\u00fcrich",
                "value.status==paid",
                "value.status === paid",
                "value.status<>x",
                "value.status:paid",
                "value.status : “paid”",
                "“green tea”",
                "failed OR paid",
                "failed or paid",
                "failed || paid",
                "web AND paid and c-17 && 東京",
                "value.status=x||value.total>9&&key:17",
                "paid OR failed unknown",
                "failed unknown OR paid",
                "(failed OR paid) (key:17 OR key:18)",
                "( failed OR (\"green tea\" AND /^c-/) )",
                "(value.status=paid)"
            })
    void theseFindTheRecord(String filter) {
        assertThat(finds(filter, VALUE)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "paid failed",
                "\"tea green\"",
                "key:paid",
                "value:c-17",
                "header.empty:web",
                "value.status=x",
                "value.status=pai",
                "value.total<12.5",
                "value.status>5",
                "value.missing!=1",
                "value.note=x",
                "/PAID/",
                "failed OR unknown",
                "paid AND failed",
                "(paid OR failed) unknown",
                "paid \"OR\" failed",
                "paid OR"
            })
    void theseDoNot(String filter) {
        assertThat(finds(filter, VALUE)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "(null)",
                "f(x)",
                "OR",
                "state OR",
                "a | b",
                "a||b",
                ":)",
                "NOT FOUND",
                "level=warn",
                "key.serializer:json",
                "(see",
                "'x'",
                "\"or (\"",
                "(a b)"
            })
    void textThatLooksLikeSyntaxIsStillText(String filter) {
        String text = filter.replace("\"", "");

        assertThat(finds(filter, "- " + text + " -")).isTrue();
        assertThat(finds(filter, "- " + text.replaceAll("[^a-z ]", "") + " -")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "Z\\u00FCrich | Zürich",
                "\\ud83d\\uDE00! | 😀!",
                "https:\\/\\/a\\/b | https://a/b",
                "say \\\"hi\\\" | \"say \\\"hi\\\"\"",
                "C:\\\\temp | C:\\temp",
                "\\u0041\\u002BB | a+b",
                "\\ud83d \\u12 \\x \\u00e9\\ | é"
            })
    void escapedTextIsFoundInEveryPart(String stored, String filter) {
        byte[] json = stored.getBytes(UTF_8);
        Header[] header = {new RecordHeader("h", json)};
        MemoryLog log = new MemoryLog(0)
                .add(
                        Compression.NONE,
                        new SimpleRecord(0, json, null),
                        new SimpleRecord(0, null, json),
                        new SimpleRecord(0, (byte[]) null, null, header));

        assertThat(log.search(filter, false, 9).records()).hasSize(3);
        for (String part : List.of("key:", "value:", "header.h:"))
            assertThat(log.search(part + filter, false, 9).records()).hasSize(1);
    }

    @Test
    void anEscapedBackslashStartsNoEscape() {
        assertThat(finds("ü", "{\"a\":\"\\\\u00fc\"}")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '~',
            value = {
                "status=paid; value.status=paid",
                "status == paid; value.status==paid",
                "status:paid; value.status=paid",
                "$.total > 5; value.total>5",
                "\"total\":\"12.5\"; value.total=\"12.5\"",
                "value.status='paid'; value.status=\"paid\"",
                "‘green tea’; \"green tea\"",
                "value.total=>5; value.total>=5",
                "value.total≥5; value.total>=5",
                "Value.status=paid; value.status=paid",
                "key=c-17; key:c-17",
                "headers.source=web; header.source:web",
                "value.items[0].name=\"green tea\"; value.items.name=\"green tea\"",
                "value[\"status\"]=paid; value.status=paid",
                "value.status=paid,value.total>5; value.status=paid value.total>5",
                "failed||paid; failed OR paid",
                "web & paid; web AND paid",
                "web\u00a0paid; web paid",
                "/PAID/i; /(?i)PAID/"
            })
    void aNearlyRightFilterIsCorrected(String filter, String corrected) {
        Search.Page page = search(filter, VALUE);

        assertThat(page.records()).isEmpty();
        assertThat(page.hint().flatMap(FilterHint::filter)).contains(corrected);
        assertThat(finds(corrected, VALUE)).isTrue();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '~',
            value = {
                "value.stauts=paid; did you mean value.status?",
                "value.Status=paid; did you mean value.status?",
                "value.name=x; value.items.name",
                "value.note=x; value.note.status",
                "value.colour=x; Fields include value.note.status, value.status",
                "value.colour=x OR paid; value.colour",
                "key.id=1; key:TEXT finds plain text",
                "value.status=PAID; such as \"paid\"",
                "value.status>5; does not hold numbers",
                "value.total>1,000; holds numbers",
                "value.status; needs an operator",
                "value.status=pa*; no wildcards",
                "value.status=/pa.d/; a term of its own",
                "NOT failed; no NOT",
                "paid OR; a term on each side",
                "\"black tea; not closed",
                "(green tea); Parentheses",
                "partition=0; outside the filter"
            })
    void otherMistakesAreExplained(String filter, String explanation) {
        assertThat(search(filter, VALUE).hint().orElseThrow().text()).contains(explanation);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "failed",
                "\"a=b *\"",
                "value.status=failed",
                "value.total>99",
                "key:x header.source:app",
                "/a*=b/",
                "(failed OR value.status = open) AND web",
                "value.status:open",
                "http://example"
            })
    void aCorrectFilterWithoutMatchesGetsNoHint(String filter) {
        assertThat(search(filter, VALUE).hint()).isEmpty();
    }

    @Test
    void limitsAndOpenGroupsAreNamed() {
        assertThatThrownBy(() -> Filter.parse("(a OR b")).hasMessageContaining("not closed");
        assertThatThrownBy(() -> Filter.parse("a".repeat(501))).hasMessageContaining("at most 500");
    }

    @Test
    void aConsumedRecordIsMatchedLikeAStoredOne() {
        var record = new ConsumerRecord<>("t", 0, 0, "c-17".getBytes(UTF_8), VALUE.getBytes(UTF_8));
        record.headers().add("empty", null).add("Größe", "XL".getBytes(UTF_8));

        assertThat(new FilterMatcher(Filter.parse("Zürich key:17 header.größe:xl")).matches(record))
                .isTrue();
        assertThat(new FilterMatcher(Filter.parse("header.empty:xl")).matches(record))
                .isFalse();
    }

    @Test
    void numbersCompareExactlyHoweverTheyAreWritten() {
        List<String> plain =
                List.of("0", "-0.0", "0.3", "0.30000000000000001", "-7", "-7.05", "12.50", "12.5", "9007199254740993");
        Map<String, IntPredicate> operators = Map.of(
                "=", order -> order == 0,
                "!=", order -> order != 0,
                "<", order -> order < 0,
                "<=", order -> order <= 0,
                ">", order -> order > 0,
                ">=", order -> order >= 0);
        for (String form :
                List.of("{'n':%s}", "{'a':{'n':-99,'N':99},'n' : %s,'z':1}", "{'a':'n','n':\n[%s]}", "{'n':%se0}"))
            for (String written : plain)
                for (String asked : plain) {
                    String json = form.formatted(written).replace('\'', '"');
                    int order = new BigDecimal(written).compareTo(new BigDecimal(asked));
                    operators.forEach((operator, holds) -> assertThat(finds("value.n" + operator + asked, json))
                            .as("%s %s %s", json, operator, asked)
                            .isEqualTo(holds.test(order)));
                }
    }

    @Test
    void invalidJsonHasNoFields() {
        assertThat(List.of("a", "{\"a\":[2,", "[".repeat(100_000) + "a", "{\"a\":1e99999999999}"))
                .noneMatch(value -> finds("value.a=1", value));
    }

    @Test
    void anExpressionTakesNeitherAllTimeNorAllMemory() {
        assertThat(finds("/(a+)+b/", "a".repeat(10_000))).isFalse();
        assertThatThrownBy(() -> Filter.parse("/((a{999}){999}){999}/")).hasMessageContaining("repeats too much");
        assertThatThrownBy(() -> Filter.parse("/(a/")).hasMessageContaining("missing closing )");
    }
}
