package io.chronik.search.query;

import static io.chronik.search.query.IndexedTopics.keys;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.api.history.LeaderState;
import io.chronik.api.history.LogFacts;
import io.chronik.search.protocol.LogSource;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What must hold between the pages of a scroll, and between the views of one search.
class PagesTest {
    private final IndexedTopics topics = new IndexedTopics();

    @ParameterizedTest
    @CsvSource({
        "asc,1.5,2 3 none",
        "desc,2.5,2 1 none",
        "asc,-0.5,1 2 3 none",
        "asc,1e30,none",
        "desc,-1e30,none",
        "desc,'\"Infinity\"',3 2 1 none"
    })
    void searchAfterAFractionContinuesWithTheNextInteger(String order, String after, String expected) {
        topics.create("t")
                .add("1", "{'n':1}")
                .add("2", "{'n':2}")
                .add("3", "{'n':3}")
                .add("none", "{}");

        for (String tie : List.of("a", "z")) {
            JsonNode page = topics.search(
                    "{'sort':[{'n':'" + order + "'},'_index'],'search_after':[" + after + ",'" + tie + "']}", "t");

            assertThat(keys(page)).containsExactly(expected.split(" ", -1));
        }
    }

    @Test
    void searchAfterAnIntegerThatNoDoubleHoldsIgnoresTheLaterKeys() {
        topics.create("t").add("half", "{'n':0.5}").add("large", "{'n':9007199254740992}");
        String request = "{'sort':[{'n':'%s'},'_index'],'search_after':[9007199254740993,'%s']}";

        assertThat(keys(topics.search(request.formatted("asc", "a"), "t"))).isEmpty();
        assertThat(keys(topics.search(request.formatted("desc", "z"), "t"))).containsExactly("large", "half");
    }

    @Test
    void scrollFailsInARecreatedTopic() {
        topics.create("t").add("a", "{'n':1}");
        String next = nextPage("t");

        topics.create("t").add("b", "{'n':2}");

        assertThat(topics.reply(next, "t").json()).contains("search_context_missing_exception", "deleted or restored");
    }

    @Test
    void scrollFailsOnceItsOffsetsAreUsedAgain() {
        // Given
        topics.create("t").add("a", "{'n':1}").add("b", "{'n':2}");
        String next = nextPage("t");

        // When
        LogSource before = topics.logs;
        topics.logs = (id, partitions) -> before.facts(id, partitions).stream()
                .map(log -> {
                    var epochs = List.of(new LeaderState.EpochStart(0, 0), new LeaderState.EpochStart(1, 1));
                    var leader = new LeaderState(
                            log.leader().partition(), 1, 0, 2, 2, 0, -1, Optional.of(0L), epochs, Optional.empty());
                    return new LogFacts(id, "t", List.of(), leader, 1, Optional.empty(), List.of());
                })
                .toList();

        // Then
        assertThat(topics.reply(next, "t").json()).contains("search_context_missing_exception", "has lost records");
    }

    @Test
    void scrollSurvivesAFirstFractionButNotAnotherType() {
        IndexedTopics.Topic topic = topics.create("t").add("a", "{'n':1}");
        String next = nextPage("t");

        topic.add("b", "{'n':1.5}");
        assertThat(topics.reply(next, "t").status()).isEqualTo(200);

        for (int i = 0; i < 3; i++) topic.add("c", "{'n':'text'}");
        assertThat(topics.reply(next, "t").json()).contains("the type of [n] has changed");
    }

    @Test
    void scrollFailsOnceItsRangeComparesAnotherType() {
        IndexedTopics.Topic topic = topics.create("t").add("a", "{'n':'7'}").add("b", "{'n':'x'}");
        String page = "{'query':{'range':{'n':{'gte':'6'}}},'chronik':{'scroll':";
        JsonNode state = topics.search(page + "{}}}", "t").at("/chronik/scroll");
        String next = page.replace('\'', '"') + state + "}}";
        assertThat(topics.reply(next, "t").status()).isEqualTo(200);

        topic.add("c", "{'n':1}");

        assertThat(topics.reply(next, "t").json()).contains("search_context_missing_exception", "the type of [n]");
    }

    @Test
    void scrollWaitsForAnIndexThatIsBehindAndThenFails() {
        topics.create("t").add("a", "{'n':1}");
        topics.log.append("t", 1, 1, "unindexed", "{}");
        topics.tickMs.set(2_000);

        assertThat(topics.error("{'chronik':{'scroll':{}}}", "t"))
                .startsWith("503")
                .contains("its index is behind");
        assertThat(topics.openViews).isZero();
    }

    @Test
    void searchThatOverlapsATransactionIsRepeatedOrSaysSo() {
        topics.create("credits").add("a", "{}");
        IndexedTopics.Topic debits = topics.create("debits");

        debits.racingTransactions = 2;
        assertThat(topics.search("{}", "credits", "debits").path("chronik").has("incomplete"))
                .isFalse();
        assertThat(debits.racingTransactions).isNegative();

        debits.racingTransactions = 3;
        assertThat(topics.search("{}", "credits", "debits").path("chronik").toString())
                .contains("incomplete", "only a part");

        debits.racingTransactions = 1;
        assertThat(topics.search("{'chronik':{'elapsed_ms':5}}", "debits")
                        .path("chronik")
                        .toString())
                .contains("only a part");
    }

    @Test
    void fieldThatIsNamedLikeTheIdOfHitsIsFoundToo() {
        topics.create("t").add("first", "{'_id':5}").add("second", "{'_id':6}");

        assertThat(keys(topics.search("{'query':{'term':{'_id':6}}}", "t"))).containsExactly("second");
        assertThat(keys(topics.search("{'query':{'terms':{'_id':[6,'0-0']}}}", "t")))
                .containsExactlyInAnyOrder("first", "second");
        assertThat(topics.search("{'sort':'_id'}", "t").path("chronik").has("incomplete"))
                .isTrue();
    }

    private String nextPage(String topic) {
        JsonNode first = topics.search("{'sort':'n','chronik':{'scroll':{}}}", topic);
        return "{\"sort\":\"n\",\"chronik\":{\"scroll\":" + first.at("/chronik/scroll") + "}}";
    }
}
