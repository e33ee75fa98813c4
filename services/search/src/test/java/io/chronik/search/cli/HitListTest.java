package io.chronik.search.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class HitListTest {
    @Test
    void onlyTheNodesTagsBecomeEmphasis() {
        HitList hits = new HitList("""
                {"took":3,"chronik":{"building":true},"hits":{"total":{"value":10000,"relation":"gte"},"hits":[
                 {"_index":"t","_partition":1,"_offset":9007199254740993,"_timestamp":0,"_key":"k\\u001b[2J","_score":1.5,
                  "_source":{"n":1.10},"highlight":{"a\\nb":["&lt;em&gt;<em>late</em> &#x27;&#27;\\u001b &amp;lt; $1"]}}]}}""");

        assertThat(hits.text(20, HitList.Emphasis.PLAIN, 80)).isEqualTo("""
                21. t partition 1 offset 9007199254740993, 1970-01-01T00:00:00Z, key k\\x1b[2J, score 1.500
                    a b: <em>**late** '\\x1b\\x1b &lt; $1
                    {"n":1.10}
                1 of at least 10,000 hits (3 ms).
                """);
        assertThat(hits.warnings()).singleElement().asString().contains("still being built");
    }

    @Test
    void warningsOfTheNodeAreShownAsText() {
        HitList hits = new HitList("""
                {"hits":{"hits":[]},"chronik":{"building":false,"warnings":["one","two \\u001b[2J"]}}""");

        assertThat(hits.warnings()).containsExactly("one", "two \\x1b[2J");
    }
}
