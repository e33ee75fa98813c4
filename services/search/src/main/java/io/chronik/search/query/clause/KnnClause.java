package io.chronik.search.query.clause;

import io.chronik.search.mapping.SearchRefused;
import io.chronik.search.mapping.VectorField;
import io.chronik.search.query.request.Element;
import io.chronik.search.query.scope.SearchScope;
import io.chronik.search.query.scope.SearchedTopic;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.jspecify.annotations.Nullable;

/// Finds the nearest neighbours of a vector, or of a text's embedding, in one topic.
final class KnnClause {
    private static final int MAX_CANDIDATES = 10_000;
    private static final int MAX_PER_REQUEST = 16;

    private final SearchScope scope;
    private final SearchedTopic topic;
    private final int defaultK;
    private int searches;

    KnnClause(SearchScope scope, SearchedTopic topic, int defaultK) {
        this.scope = scope;
        this.topic = topic;
        this.defaultK = defaultK;
    }

    int k(Element clause) {
        int candidates = clause.integer("num_candidates", MAX_CANDIDATES, 1, MAX_CANDIDATES);
        int k = clause.integer("k", Math.min(defaultK, candidates), 1, MAX_CANDIDATES);
        if (k > candidates) throw SearchRefused.invalid("[num_candidates] cannot be less than [k].");
        return k;
    }

    Query search(Element clause, @Nullable Query filter) {
        clause.allow(
                "field",
                "query_vector",
                "query_text",
                "query_vector_builder",
                "k",
                "num_candidates",
                "filter",
                "similarity",
                "boost");
        if (++searches > MAX_PER_REQUEST)
            throw SearchRefused.invalid("A request may have at most " + MAX_PER_REQUEST + " [knn] clauses.");
        if (Stream.of("query_vector", "query_text", "query_vector_builder")
                        .filter(clause::has)
                        .count()
                != 1)
            throw clause.invalid("requires exactly one of [query_vector], [query_text] and [query_vector_builder]");
        int k = k(clause);
        int candidates = clause.integer("num_candidates", Math.min(MAX_CANDIDATES, k + k / 2), 1, MAX_CANDIDATES);
        Optional<VectorField> field = field(clause.find("field").map(Element::text));
        if (field.isEmpty()) return Queries.NONE;
        topic.coverage().onValues();
        topic.coverage().onVectors();
        double minScore = clause.find("similarity")
                .map(similarity -> score(field.get(), similarity.number().doubleValue()))
                .orElse(0.0);
        try {
            ScoreDoc[] best =
                    topic.searcher().search(field.get().nearest(vector(clause), candidates, filter), k).scoreDocs;
            return new ScoredDocsQuery(
                    Arrays.stream(best)
                            .filter(hit -> hit.score >= (float) minScore)
                            .toList(),
                    0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Empty if only other topics of the search have the field.
    private Optional<VectorField> field(Optional<String> name) {
        Predicate<VectorField> isNamed = field -> name.isEmpty()
                || scope.topics().stream()
                        .map(each -> each.view().present(name.get()))
                        .anyMatch(field.path()::equals)
                || name.get().equals(field.path());
        List<VectorField> all = scope.topics().stream()
                .flatMap(each -> each.view().vectors().stream())
                .toList();
        if (all.isEmpty()) {
            throw SearchRefused.invalid("[knn] needs a topic with vectors. Set chronik.search.vector.field or"
                    + " chronik.search.vector.embed.fields on the topic.");
        }
        if (all.stream().noneMatch(isNamed)) {
            throw SearchRefused.invalid("The field " + Element.quote(name.orElseThrow())
                    + " holds no vectors. They are in [" + all.getFirst().path() + "].");
        }
        return topic.view().vectors().filter(isNamed);
    }

    private float[] vector(Element clause) {
        if (clause.has("query_text")) return embed(clause.get("query_text"));
        if (clause.has("query_vector_builder")) {
            Element embedding = clause.get("query_vector_builder")
                    .allow("text_embedding")
                    .get("text_embedding")
                    .allow("model_text", "model_id");
            if (embedding.has("model_id"))
                scope.warn("[model_id] has no effect. The text is embedded with the model of the index.");
            return embed(embedding.get("model_text"));
        }
        Element array = clause.get("query_vector");
        List<Element> numbers = array.items();
        if (!array.isArray() || !numbers.stream().allMatch(Element::isNumber))
            throw array.invalid("must be an array of numbers");
        float[] vector = new float[numbers.size()];
        for (int i = 0; i < vector.length; i++)
            vector[i] = Float.parseFloat(numbers.get(i).text());
        return vector;
    }

    private float[] embed(Element text) {
        if (text.text().isBlank()) throw text.invalid("must not be empty");
        return scope.embed(topic, text.text());
    }

    /// The score of a vector with this cosine, dot product or distance.
    private static double score(VectorField field, double similarity) {
        return switch (field.similarity()) {
            case "cosine" -> (1 + similarity) / 2;
            case "l2_norm" -> 1 / (1 + similarity * similarity);
            default -> similarity < 0 ? 1 / (1 - similarity) : similarity + 1;
        };
    }
}
