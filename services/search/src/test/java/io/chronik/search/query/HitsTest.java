package io.chronik.search.query;

import static io.chronik.search.query.IndexedTopics.hits;
import static io.chronik.search.query.IndexedTopics.json;
import static io.chronik.search.query.IndexedTopics.keys;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Arrays;
import java.util.Optional;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.utils.Utils;
import org.junit.jupiter.api.Test;

class HitsTest {
    private final IndexedTopics topics = new IndexedTopics();
    private final IndexedTopics.Topic topic = topics.create("t", "english", Optional.empty());

    @Test
    void hitHasItsRecord() {
        Header[] headers = {new RecordHeader("trace", Utils.utf8("abc"))};
        topic.appendBatch(2, new SimpleRecord(5, Utils.utf8("k"), Utils.utf8("{\"n\": 1.10, \"x\": NaN}"), headers));
        topic.isReady = false;

        assertThat(topics.search("", "t")).isEqualTo(json("""
                {'took':0,'timed_out':false,'_shards':{'total':1,'successful':1,'skipped':0,'failed':0},
                 'hits':{'total':{'value':1,'relation':'eq'},'max_score':1.0,'hits':[
                   {'_index':'t','_id':'2-0','_score':1.0,'_partition':2,'_offset':0,'_timestamp':5,'_key':'k',
                    '_headers':{'trace':'abc'},'_source':{'n':1.10,'x':'NaN'}}]},
                 'chronik':{'building':true,'building_topics':['t'],'removed_hits':0,'incomplete':true}}"""));
        assertThat(topics.reply("", "t").json()).contains("1.10");
    }

    @Test
    void valueThatIsNoObjectIsInAField() {
        topic.add("a", "{'broken': ").add("b", "[1,2]");
        assertThat(hits(topics.search("{}", "t")))
                .extracting(hit -> hit.at("/_source/_value").toString())
                .containsExactly("\"{\\\"broken\\\": \"", "[1,2]");
    }

    @Test
    void sourceIsFiltered() {
        topic.add("k", "{'a':{'b':1,'c':2},'list':[{'x':1,'y':2},{'y':3}],'z':null}");
        assertThat(source("['a.b','list.x','z']")).isEqualTo(json("{'a':{'b':1},'list':[{'x':1}],'z':null}"));
        assertThat(source("{'includes':'a','excludes':['*.c']}")).isEqualTo(json("{'a':{'b':1}}"));
        assertThat(source("false").isMissingNode()).isTrue();
    }

    private JsonNode source(String option) {
        return topics.search("{'_source':" + option + "}", "t").at("/hits/hits/0/_source");
    }

    @Test
    void recordsThatLeftTheLogAreLeftOut() {
        for (int i = 0; i < 6; i++) topic.add("k" + i, "text");
        topics.log.deleteBefore("t", 0, 2);
        topics.log.removeBatch("t", 0, 3);

        JsonNode response = topics.search("{}", "t");

        assertThat(keys(response)).containsExactly("k2", "k4", "k5");
        assertThat(response.at("/chronik/removed_hits").asInt()).isEqualTo(3);
    }

    @Test
    void eachBatchWithAHitIsReadOnceAndNoOther() {
        for (int batch = 0; batch < 5; batch++) {
            SimpleRecord[] records = new SimpleRecord[500];
            Arrays.fill(records, new SimpleRecord(0, Utils.utf8("k"), Utils.utf8("x".repeat(100))));
            topic.appendBatch(0, records);
        }
        assertThat(hits(topics.search("{'query':{'ids':{'values':['0-1','0-400','0-2400']}}}", "t")))
                .hasSize(3);
        assertThat(topics.log.bytesRead()).isBetween(100_000L, 120_000L);
    }

    @Test
    void callerWhoMayNotReadTheTopicGetsNoCounts() {
        topic.add("k", "text");
        topics.log.forbid("t");
        assertThat(topics.error("{'size':0}", "t")).startsWith("403 security_exception");
    }

    @Test
    void indexOfADeletedTopicIsNotSearched() {
        topic.add("k", "text");
        topics.log.create("t", 3);
        assertThat(topics.error("{'size':0}", "t")).startsWith("404 index_not_found_exception");
    }

    @Test
    void partitionThatCannotBeReadIsAnError() {
        topic.add("k", "text");
        topics.log.takeOffline("t", 0);
        assertThat(topics.error("{}", "t")).startsWith("503 ").contains("t-0");
    }

    @Test
    void responseSizeIsLimited() {
        for (int i = 0; i < 9; i++) topic.add("k", "é".repeat(10) + " ".repeat(1 << 20));
        assertThat(topics.error("{}", "t")).startsWith("400 ").contains("larger than 8 MiB");
        assertThat(hits(topics.search("{'_source':false}", "t"))).hasSize(9);
    }

    @Test
    void searchEndsAtItsTimeout() {
        topic.add("k", "text");
        assertThat(topics.search("{'timeout':'5m'}", "t")
                        .at("/chronik/warnings/0")
                        .asText())
                .contains("30s");
        topics.tickMs.set(20);
        assertThat(topics.error("{'timeout':'10ms','size':0}", "t")).startsWith("408 search_timeout_exception");
    }

    @Test
    void totalIsCountedAsFarAsAsked() {
        for (int i = 0; i < 5; i++) topic.add("k", "text");
        assertThat(topics.search("{'track_total_hits':3,'size':1}", "t").at("/hits/total"))
                .isEqualTo(json("{'value':3,'relation':'gte'}"));
        assertThat(topics.search("{'track_total_hits':true,'from':4}", "t").at("/hits/total"))
                .isEqualTo(json("{'value':5,'relation':'eq'}"));
        assertThat(topics.search("{'track_total_hits':false}", "t").get("hits").has("total"))
                .isFalse();
    }

    @Test
    void highlightsAreEscapedUnlessTheEncoderIsDefault() {
        topic.add("k", "{'a':'<b>Cards</b> & dice'}");
        assertThat(highlight("card", "")).isEqualTo(json("{'a':['&lt;b&gt;<em>Cards</em>&lt;/b&gt; &amp; dice']}"));
        assertThat(highlight("dic*", "'encoder':'default','pre_tags':['['],'post_tags':[']']"))
                .isEqualTo(json("{'a':['<b>Cards</b> & [dice]']}"));
    }

    @Test
    void onlyWhatMatchedIsHighlighted() {
        topic.add("k", "{'a':'red fox and red hen','b':{'c':['red','blue fox']}}");
        assertThat(highlight("a:\\'red hen\\' AND (b.c:fox OR -blue)", ""))
                .isEqualTo(json("{'a':['red fox and <em>red</em> <em>hen</em>'],'b.c':['blue <em>fox</em>']}"));
    }

    @Test
    void longTextIsCutIntoTheBestFragments() {
        String filler = " lorem ipsum".repeat(20) + " ";
        topic.add("k", "{'a':'fox" + filler + "fox hen" + filler + "hen'}");
        assertThat(highlight("fox hen", "'fragment_size':24,'number_of_fragments':1"))
                .isEqualTo(json("{'a':['ipsum <em>fox</em> <em>hen</em> lorem']}"));
        assertThat(highlight("fox hen", "").get("a")).hasSize(3);
        assertThat(highlight("fox hen", "'number_of_fragments':0").get("a")).hasSize(1);
    }

    private JsonNode highlight(String query, String options) {
        return topics.search("{'query':{'query_string':{'query':'" + query + "'}},'highlight':{" + options + "}}", "t")
                .at("/hits/hits/0/highlight");
    }

    @Test
    void fieldOfProseSaysHowToGetItsKeyword() {
        for (int i = 0; i < 6_000; i++) topic.add("k", "{'a':'one two three four " + i + "'}");
        assertThat(topics.error("{'aggs':{'x':{'terms':{'field':'a'}}}}", "t")).contains("add [a.keyword]");
        assertThat(topics.error("{'query':{'term':{'a.keyword':'x'}}}", "t")).contains("add [a.keyword]");
    }

    @Test
    void mappingNestsObjectsAndNamesMixedTypes() {
        topic.add("k", "{'user':{'name':'Ann'},'n':1}").add("k", "{'n':true}");
        JsonNode properties = topics.mapping("t").at("/t/mappings/properties");
        assertThat(properties.get("user"))
                .isEqualTo(json("{'properties':{'name':{'type':'text','fields':{'keyword':{'type':'keyword'}}}}}"));
        assertThat(properties.get("n")).isEqualTo(json("{'type':'long','meta':{'types':'long,boolean'}}"));
    }

    @Test
    void mappingKeepsAFieldWhoseFirstRecordsHaveLeftTheLog() {
        for (int i = 0; i < 4; i++) topic.add("k", "{'n':1}");
        topics.log.deleteBefore("t", 0, 2);
        topics.log.removeBatch("t", 0, 2);

        assertThat(topics.mapping("t").at("/t/mappings/properties/n")).isEqualTo(json("{'type':'long'}"));
    }
}
