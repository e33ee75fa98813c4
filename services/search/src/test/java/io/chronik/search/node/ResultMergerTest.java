package io.chronik.search.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class ResultMergerTest {
    private static String part(String relation, String maxScore, String hits) {
        return ("{'hits':{'total':{'value':5,'relation':'" + relation + "'},'max_score':" + maxScore + ",'hits':["
                        + hits + "]},'chronik':{'building':" + relation.equals("gte") + "}}")
                .replace('\'', '"');
    }

    private static ResultMerger merger(String body) {
        return new ResultMerger(Optional.of(body.replace('\'', '"')));
    }

    @Test
    void pageIsTakenFromTheBestHitsOfAllParts() {
        ResultMerger merger = merger("{'from':1,'size':2}");
        merger.add(part("eq", "3.0", "{'_score':3.0},{'_score':1.5,'_source':{'a':1.10,'a':2}}"));
        merger.add(part("gte", "4.0", "{'_score':4.0},{'_score':0.5}"));

        assertThat(merger.bodyOfPart(OptionalLong.empty())).contains("{\"from\":0,\"size\":3}");
        assertThat(merger.result().replace('"', '\''))
                .isEqualTo("{'hits':{'total':{'value':10,'relation':'gte'},'max_score':4.0,'hits':[{'_score':3.0},"
                        + "{'_score':1.5,'_source':{'a':1.10,'a':2}}]},'chronik':{'building':true}}");
    }

    @Test
    void sortKeysApplyInTheirOrderAndDirection() {
        ResultMerger merger = merger("{'sort':[{'city':{'order':'desc'}},'n']}");
        merger.add(part("eq", "null", "{'sort':['Oslo',9007199254740993]},{'sort':[null,1]}"));
        merger.add(part("eq", "null", "{'sort':['Oslo',9007199254740992]},{'sort':['Bern',0]}"));

        assertThat(JsonTrees.response(merger.result()).findValues("sort").toString())
                .isEqualTo("[[\"Oslo\",9007199254740992], [\"Oslo\",9007199254740993], [\"Bern\",0], [null,1]]");
    }

    @Test
    void idsAreInTheOrderOfTheLogAsOnEachNode() {
        ResultMerger merger = merger("{'sort':'_id','size':1}");

        merger.add(part("eq", "null", "{'sort':['0-10']}"));
        merger.add(part("eq", "null", "{'sort':['0-9']}"));

        assertThat(merger.result()).contains("0-9");
    }

    @Test
    void sortByStringsOnOneNodeAndNumbersOnAnotherIsRejected() {
        ResultMerger merger = merger("{'sort':'n'}");
        merger.add(part("eq", "null", "{'sort':[1]},{'sort':['NaN']}"));

        assertThatThrownBy(() -> merger.add(part("eq", "null", "{'sort':['one']}")))
                .hasMessageContaining("separately");
    }

    @Test
    void requestThatCannotBeMergedIsRejectedByName() {
        assertThatThrownBy(() -> merger("{'aggs':{}}")).hasMessageContainingAll("[aggs]", "chronik.search.copies");
        assertThatThrownBy(() -> merger("{'from':9999,'size':2}").bodyOfPart(OptionalLong.empty()))
                .hasMessageContaining("at most 10000");
    }
}
