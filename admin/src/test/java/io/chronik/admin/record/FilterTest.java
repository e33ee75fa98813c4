package io.chronik.admin.record;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.function.IntPredicate;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FilterTest {
    private static final String VALUE = """
        {"note":{"status":"x"},"status":"paid","total":12.50,"id":9007199254740993,"city":"Z\\u00fcrich",
         "items":[{"name":"green tea"},{"name":"東京 mug"}],"gift":null,"path":"/a/b"}""";

    private static boolean finds(String filter, String value) {
        Header[] headers = {new RecordHeader("empty", null), new RecordHeader("Source", "web".getBytes(UTF_8))};
        return !new MemoryLog(0)
                .add(Compression.NONE, new SimpleRecord(0, "c-17".getBytes(UTF_8), value.getBytes(UTF_8), headers))
                .search(filter, false, 1)
                .records()
                .isEmpty();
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
                "/green t.a/ paid"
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
                "/PAID/"
            })
    void theseDoNot(String filter) {
        assertThat(finds(filter, VALUE)).isFalse();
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
    void whatIsNoJsonHasNoFields() {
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
