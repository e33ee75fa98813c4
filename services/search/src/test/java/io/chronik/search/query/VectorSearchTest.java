package io.chronik.search.query;

import static io.chronik.search.query.IndexedTopics.hits;
import static io.chronik.search.query.IndexedTopics.keys;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.protocol.Json;
import io.chronik.search.mapping.VectorField;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VectorSearchTest {
    private static final String TEXT = "{'match':{'text':'fox'}}";
    private static final String KNN = "{'query_vector':[1,0],'k':2}";

    private final IndexedTopics topics = new IndexedTopics();

    /// The text ranks `words` before `both`, and the vector ranks `near` before `both`.
    @BeforeEach
    void index() {
        topics.create("t", "standard", Optional.of(new VectorField("v", 2, "cosine")))
                .add("far", "{'text':'hen','n':1,'v':[-1,0]}")
                .add("near", "{'text':'dog','n':2,'v':[5,0]}")
                .add("both", "{'text':'fox den','n':3,'v':[1,1]}")
                .add("words", "{'text':'fox fox','n':4,'v':[0,1]}");
    }

    @Test
    void filterAppliesBeforeTheNeighboursAreChosen() {
        assertThat(keys(topics.search("{'knn':" + KNN + "}", "t"))).containsExactly("near", "both");
        assertThat(keys(topics.search("{'knn':{'query_vector':[1,0],'k':2,'filter':" + TEXT + "}}", "t")))
                .containsExactly("both", "words");
        assertThat(keys(topics.search("{'knn':{'query_vector':[1,0],'similarity':0.5}}", "t")))
                .containsExactly("near", "both");
    }

    @Test
    void textIsEmbedded() {
        topics.embeddings.put("poultry", new float[] {-1, 0});
        assertThat(keys(topics.search("{'knn':{'query_text':'poultry'},'size':1}", "t")))
                .containsExactly("far");
        String builder = "{'text_embedding':{'model_text':'poultry','model_id':'m'}}";
        JsonNode response = topics.search("{'knn':{'field':'v','k':1,'query_vector_builder':" + builder + "}}", "t");
        assertThat(keys(response)).containsExactly("far");
        assertThat(response.at("/chronik/warnings/0").asText()).contains("model_id");
    }

    @Test
    void scoresOfQueryAndKnnAreAdded() {
        double text = hits(topics.search("{'query':" + TEXT + "}", "t"))
                .getLast()
                .get("_score")
                .asDouble();
        JsonNode response = topics.search("{'query':" + TEXT + ",'knn':" + KNN + "}", "t");
        assertThat(keys(response)).containsExactly("both", "near", "words");
        assertThat(response.at("/hits/max_score").asDouble()).isCloseTo(text + (1 + Math.sqrt(0.5)) / 2, within(1e-5));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'query':" + TEXT + ",'knn':" + KNN + ",'rank':{'rrf':{}}",
                "'retriever':{'rrf':{'retrievers':[{'standard':{'query':" + TEXT + "}},{'knn':" + KNN + "}]}}"
            })
    void ranksAreFused(String hybrid) {
        JsonNode response = topics.search("{" + hybrid + ",'aggs':{'n':{'sum':{'field':'n'}}},'highlight':{}}", "t");
        assertThat(keys(response)).containsExactly("both", "near", "words");
        assertThat(response.at("/hits/max_score").asDouble()).isCloseTo(2.0 / 62, within(1e-7));
        assertThat(response.at("/aggregations/n/value").asInt()).isEqualTo(9);
        assertThat(response.at("/hits/hits/0/highlight/text/0").asText()).isEqualTo("<em>fox</em> den");
    }

    @Test
    void neighboursAreChosenFromAllTopicsThatHaveVectors() {
        topics.create("plain").add("none", "{'text':'fox'}");
        topics.create("u", "standard", Optional.of(new VectorField("v", 2, "cosine")))
                .add("other", "{'v':[9,1]}");
        assertThat(keys(topics.search("{'knn':" + KNN + "}", "plain", "t", "u")))
                .containsExactly("near", "other");
        assertThat(topics.error("{'knn':" + KNN + "}", "plain")).contains("needs a topic with vectors");
    }

    @Test
    @Tag("slow")
    void defaultCandidatesFindTheExactNeighbours() {
        Random random = new Random(1);
        var topic = topics.create("many", "standard", Optional.of(new VectorField("v", 48, "l2_norm")));
        List<List<Double>> vectors = Stream.generate(
                        () -> random.doubles(48).boxed().toList())
                .limit(2_020)
                .toList();
        for (int i = 0; i < 2_000; i++) topic.append(i % 3, 0, "" + i, Json.line(Map.of("v", vectors.get(i))));

        long found = 0;
        for (List<Double> query : vectors.subList(2_000, 2_020)) {
            double[] distances = vectors.stream()
                    .mapToDouble(v -> IntStream.range(0, 48)
                            .mapToDouble(d -> Math.pow(v.get(d) - query.get(d), 2))
                            .sum())
                    .toArray();
            List<String> keys = keys(topics.search("{'knn':{'query_vector':" + query + "}}", "many"));
            found += IntStream.range(0, 2_000)
                    .boxed()
                    .sorted(Comparator.comparingDouble(i -> distances[i]))
                    .limit(10)
                    .filter(i -> keys.contains("" + i))
                    .count();
        }
        assertThat(found / 200.0).isGreaterThanOrEqualTo(0.95);
    }
}
