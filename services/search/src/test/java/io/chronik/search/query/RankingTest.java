package io.chronik.search.query;

import static io.chronik.search.query.IndexedTopics.hits;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.protocol.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.analysis.en.EnglishAnalyzer;
import org.apache.lucene.analysis.standard.StandardAnalyzer;
import org.apache.lucene.document.Field;
import org.apache.lucene.document.TextField;
import org.apache.lucene.index.DirectoryReader;
import org.apache.lucene.index.IndexWriter;
import org.apache.lucene.index.IndexWriterConfig;
import org.apache.lucene.search.BooleanClause;
import org.apache.lucene.search.IndexSearcher;
import org.apache.lucene.search.Query;
import org.apache.lucene.search.ScoreDoc;
import org.apache.lucene.store.ByteBuffersDirectory;
import org.apache.lucene.store.Directory;
import org.apache.lucene.util.QueryBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Compares with a plain Lucene index of the paragraphs of the project's design pages.
@Tag("slow")
class RankingTest {
    @ParameterizedTest
    @ValueSource(strings = {"standard", "english"})
    void rankingEqualsPlainLucenes(String analyzerName) throws IOException {
        // Given the paragraphs in a plain index, and spread over two topics with several partitions and segments
        List<String> paragraphs = paragraphs();
        Analyzer analyzer = analyzerName.equals("english") ? new EnglishAnalyzer() : new StandardAnalyzer();
        IndexedTopics topics = new IndexedTopics();
        var first = topics.create("a", analyzerName, Optional.empty());
        var second = topics.create("b", analyzerName, Optional.empty());
        Directory directory = new ByteBuffersDirectory();
        try (IndexWriter writer = new IndexWriter(directory, new IndexWriterConfig(analyzer))) {
            for (int i = 0; i < paragraphs.size(); i++) {
                writer.addDocument(List.of(new TextField("body", paragraphs.get(i), Field.Store.NO)));
                var topic = i < paragraphs.size() / 3 ? first : second;
                topic.append(i % 3, 0, "p" + i, Json.line(Map.of("body", paragraphs.get(i))));
                if (i % 150 == 0) topic.endSegment();
            }
        }
        IndexSearcher plain = new IndexSearcher(DirectoryReader.open(directory));
        QueryBuilder builder = new QueryBuilder(analyzer);

        Random random = new Random(1);
        int compared = 0;
        for (int i = 0; i < 30; i++) {
            // When some words of a paragraph are searched
            List<String> words = List.of(paragraphs
                    .get(random.nextInt(paragraphs.size()))
                    .toLowerCase(Locale.ROOT)
                    .split("[^a-z]+"));
            int start = random.nextInt(words.size() - 5);
            String text = String.join(" ", words.subList(start, start + 2 + random.nextInt(4)));
            Query any = builder.createBooleanQuery("body", text);
            if (any == null) continue;
            Map<String, Query> expected = Map.of(
                    "{'match':{'body':'%s'}}", any,
                    "{'multi_match':{'query':'%s'}}", any,
                    "{'query_string':{'query':'%s'}}", any,
                    "{'match':{'body':{'query':'%s','operator':'and'}}}",
                            builder.createBooleanQuery("body", text, BooleanClause.Occur.MUST),
                    "{'match_phrase':{'body':'%s'}}", builder.createPhraseQuery("body", text));

            // Then both return the same paragraphs with the same scores
            for (var query : expected.entrySet()) {
                String body = "{'query':" + query.getKey().replace("%s", text) + "}";
                JsonNode response = topics.search(body, "a", "b");
                ScoreDoc[] best = plain.search(query.getValue(), 10).scoreDocs;
                assertThat(IndexedTopics.keys(response))
                        .as(body)
                        .isEqualTo(Stream.of(best).map(hit -> "p" + hit.doc).toList());
                for (int rank = 0; rank < best.length; rank++, compared++)
                    assertThat(hits(response).get(rank).get("_score").floatValue())
                            .isCloseTo(best[rank].score, within(1e-5f));
                assertThat(response.at("/hits/total/value").asInt()).isEqualTo(plain.count(query.getValue()));
            }
        }
        assertThat(compared).isGreaterThan(500);
    }

    private static List<String> paragraphs() throws IOException {
        Path docs = Path.of(Files.isDirectory(Path.of("docs")) ? "docs" : "../../docs");
        List<String> paragraphs = new ArrayList<>();
        try (Stream<Path> files = Files.list(docs.resolve("design"))) {
            for (Path file : files.sorted().toList())
                paragraphs.addAll(List.of(Files.readString(file).split("\n\n")));
        }
        return paragraphs.stream()
                .filter(text -> text.split("[^a-z]+").length > 12)
                .toList();
    }
}
