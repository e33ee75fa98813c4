package io.chronik.search;

import static io.chronik.search.SearchCluster.ENABLED;
import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.harness.Deadline;
import io.chronik.protocol.AdminResults;
import io.chronik.server.TestCluster;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.NewPartitions;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// What happens to a topic and to its schemas after they were indexed, on a real node.
@EnabledOnOs(OS.LINUX)
@Tag("slow")
class SearchHistoryTest {
    private static final String TEXT = "{'name':'%s','type':'string'%s}";

    private static SearchCluster cluster;
    private static SearchHttp http;

    @BeforeAll
    static void start(@TempDir Path directory) {
        cluster = new SearchCluster(directory, 1);
        http = cluster.http(1);
    }

    @AfterAll
    static void stop() {
        cluster.close();
    }

    @Test
    void recordIsFoundOnceItsSchemaIsImportedAndNoLongerOnceThatIsErased() {
        // Given
        cluster.nodes.createTopic("late", 1, ENABLED);
        cluster.produce("late", avro(100, "hello"));
        eventually(
                () -> assertThat(http.get("/late/_count?q=note:hello").text()).contains("cannot be decoded"));

        // When
        http.send("PUT", "/mode/late-value", "{'mode':'IMPORT'}").ok();
        register("late", TEXT.formatted("note", ""), ",'id':100,'version':1");

        // Then
        eventually(() -> assertThat(complete("/late/_count?q=note:hello")).isEqualTo(1));
        http.send("PUT", "/mode/late-value", "{'mode':'READWRITE'}").ok();
        http.send("DELETE", "/subjects/late-value", "").ok();
        http.send("DELETE", "/subjects/late-value?permanent=true", "").ok();
        eventually(() ->
                assertThat(http.get("/late/_count?q=note:hello").text()).contains("\"count\":0", "cannot be decoded"));
    }

    @Test
    void settingFollowsARenameAndOneThatMatchesNothingIsReported() {
        // Given
        cluster.nodes.createTopic(
                "tickets", 1, Map.of("chronik.search.enable", "true", "chronik.search.fields", "note"));
        cluster.produce("tickets", avro(register("tickets", TEXT.formatted("note", ""), ""), "declined"));
        eventually(() -> assertThat(complete("/tickets/_count?q=note:declined")).isEqualTo(1));

        // When
        register("tickets", TEXT.formatted("comment", ",'aliases':['note']"), "");

        // Then
        eventually(
                () -> assertThat(complete("/tickets/_count?q=comment:declined")).isEqualTo(1));
        assertThat(http.get("/tickets/_count?q=note:declined").text()).contains("renamed [note] to [comment]");
        cluster.set("tickets", "chronik.search.fields", "nite");
        eventually(() -> {
            assertThat(http.get("/tickets/_count?q=declined").text())
                    .contains("incomplete", "[nite], which no record has");
            assertThat(http.get("/v1/search/indexes").text()).contains("\"unmatchedFields\":[\"nite\"]");
            assertThat(http.get("/_cat/indices/tickets").text()).startsWith("yellow");
        });
    }

    @Test
    void keyIsTheSameUnderAnotherSchemaIdAndInAnAddedPartition() {
        // Given
        cluster.nodes.createTopic("customers", 1, Map.of("chronik.search.enable", "true", "cleanup.policy", "compact"));
        int first = registerKey(TEXT.formatted("name", ""));
        int second = registerKey(TEXT.formatted("name", ",'doc':'The login'"));
        try (var producer = cluster.nodes.producer(Map.of())) {
            for (String name : List.of("ann", "bob"))
                assertThat(producer.send(new ProducerRecord<>("customers", 0, avro(first, name), "old")))
                        .succeedsWithin(Deadline.get());
        }
        eventually(() -> assertThat(complete("/customers/_count?q=old")).isEqualTo(2));

        // When
        AdminResults.await(cluster.nodes
                .admin()
                .createPartitions(Map.of("customers", NewPartitions.increaseTo(2)))
                .all());
        try (var producer = cluster.nodes.producer(Map.of())) {
            assertThat(producer.send(new ProducerRecord<>("customers", 1, avro(second, "ann"), null)))
                    .succeedsWithin(Deadline.get());
            assertThat(producer.send(new ProducerRecord<>("customers", 1, avro(first, "bob"), "new")))
                    .succeedsWithin(Deadline.get());
        }

        // Then
        eventually(() -> assertThat(complete("/customers/_count?q=new")).isEqualTo(1));
        assertThat(http.count("customers")).isEqualTo(1);
    }

    @Test
    void scrollFailsIfItsRecordsAreReadOtherwiseOrItsTopicIsGone() {
        // Given
        for (String topic : List.of("pages-a", "pages-b")) {
            cluster.nodes.createTopic(topic, 1, ENABLED);
            cluster.produce(topic, "one", "two");
        }
        eventually(() -> assertThat(http.count("pages-*")).isEqualTo(4));
        String ofA = scroll("pages-a");
        String ofBoth = scroll("pages-*");
        assertThat(http.get(ofA).hits("/_id")).containsExactly("0-1");

        // When
        cluster.set("pages-b", "chronik.search.enable", "false");

        // Then
        eventually(() -> http.get(ofBoth).isError(404, "search_context_missing_exception", "pages-b"));
        cluster.set("pages-a", "chronik.search.analyzer", "english");
        eventually(() -> http.get(ofA).isError(404, "search_context_missing_exception", "have changed"));
    }

    @Test
    void nowIsTheSameOnAllPagesOfAScroll() {
        // Given records that are younger than two seconds for a short time
        cluster.nodes.createTopic("recent", 1, ENABLED);
        eventually(() -> assertThat(complete("/recent/_count")).isZero());
        String young = "{'size':1,'query':{'range':{'_timestamp':{'gte':'now-2s'}}}}";
        JsonNode first;
        do {
            cluster.produce("recent", "one", "two");
            first = http.post("/recent/_search?scroll=1m", young).ok();
        } while (first.path("hits").at("/total/value").asInt() < 2);

        // When
        eventually(() ->
                assertThat(http.post("/recent/_search", young).hits("/_id")).isEmpty());

        // Then
        assertThat(http.get("/_search/scroll?scroll_id="
                                + first.path("_scroll_id").asText())
                        .hits("/_id"))
                .hasSize(1);
    }

    @Test
    void nodeWithoutARegistryIndexesThroughThatOfAnother(@TempDir Path directory) {
        String[] settings = {"chronik.http.listener=127.0.0.1:{port}", "chronik.search.nice=0"};
        try (TestCluster nodes = TestCluster.unstarted(directory, 2, settings)
                        .set(2, "chronik.registry.enable=false")
                        .start(1, 2);
                var producer = nodes.producer(Map.of())) {
            nodes.createTopic("notes", 1, ENABLED);
            int id = registerIn(SearchHttp.of(nodes, 1), "notes-value", TEXT.formatted("note", ""), "");

            assertThat(producer.send(new ProducerRecord<>("notes", avro(id, "hello"))))
                    .succeedsWithin(Deadline.get());

            SearchHttp without = SearchHttp.of(nodes, 2);
            eventually(() -> assertThat(without.copies("notes")).contains("2:READY:1"));
            assertThat(without.get("/notes/_search?q=note:hello").hits("/_source/note"))
                    .containsExactly("hello");
        }
    }

    private static String scroll(String topics) {
        return "/_search/scroll?scroll_id="
                + http.get("/" + topics + "/_search?scroll=1m&size=1")
                        .ok()
                        .path("_scroll_id")
                        .asText();
    }

    private static long complete(String path) {
        SearchHttp.Result result = http.get(path);
        assertThat(result.text()).doesNotContain("incomplete");
        return result.ok().path("count").asLong();
    }

    private static int register(String topic, String field, String more) {
        return registerIn(http, topic + "-value", field, more);
    }

    private static int registerKey(String field) {
        return registerIn(http, "customers-key", field, "");
    }

    private static int registerIn(SearchHttp node, String subject, String field, String more) {
        String schema = ("{'type':'record','name':'" + subject.replace('-', '_') + "','fields':[" + field + "]}")
                .replace("'", "\\'");
        return node.post("/subjects/" + subject + "/versions", "{'schema':'" + schema + "'" + more + "}")
                .ok()
                .path("id")
                .asInt();
    }

    /// A record of one string. The id must be below 128.
    private static String avro(int id, String text) {
        return "\0\0\0\0" + (char) id + (char) (2 * text.length()) + text;
    }
}
