package io.chronik.search.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.node.JsonTrees;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class UrlParametersTest {
    private static String body(String query) {
        return UrlParameters.parse(query, UrlParameters.OF_SEARCH)
                .applyTo(JsonTrees.request("{\"size\":1}"))
                .toString()
                .replace('"', '\'');
    }

    @Test
    void parametersOverrideTheBody() {
        assertThat(body("size=5&sort=a:b:desc,c&_source=x,y&_source_excludes=x.z&pretty"))
                .isEqualTo(
                        "{'size':5,'sort':[{'a:b':'desc'},'c'],'_source':{'includes':['x','y'],'excludes':['x.z']}}");
    }

    @Test
    void anyQueryStringBecomesJsonOrIsRejected() {
        List<String> tokens = List.of(
                "q=",
                "size=",
                "sort=",
                "_source=",
                "df=",
                "pretty",
                "&",
                "=",
                "%",
                "%22",
                "%5C",
                "%00",
                ":",
                ",",
                "true",
                "99999999999",
                "é");
        Random random = new Random(1);
        for (int i = 0; i < 2_000 * Integer.getInteger("test.scale", 1); i++) {
            String query = random.ints(random.nextInt(7), 0, tokens.size())
                    .mapToObj(tokens::get)
                    .collect(Collectors.joining());
            try {
                ObjectNode body =
                        UrlParameters.parse(query, UrlParameters.OF_SEARCH).applyTo(JsonTrees.object());
                assertThat(JsonTrees.request(body.toString()).toString()).isEqualTo(body.toString());
            } catch (SearchRefused e) {
                assertThat(e.status()).as(query).isEqualTo(400);
            }
        }
    }
}
