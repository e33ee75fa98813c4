package io.chronik.it.history;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.registry.RegistryHttp;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// Searches a row's topic. A response may say that it is incomplete, but must not be wrong otherwise.
final class Searches {
    private static final int PAGE = 4;

    /// A search waits only briefly for its index, so on an overloaded node none would be complete.
    private static final Semaphore AT_ONCE = new Semaphore(3, true);

    /// What a busy node says of an index without a lag. Its hits must become right all the same, and a scroll cannot
    /// begin before this has ended.
    private static final String NOT_CONFIRMED = "The index is behind the log, so";

    private final Row row;

    /// The first page of a scroll that began before the event, and the hits that the topic had then.
    private @Nullable JsonNode firstPage;

    private List<String> atFirstPage = List.of();

    Searches(Row row) {
        this.row = row;
    }

    /// The values come from an aggregation, because those of hits are read from the log.
    void compareIndexes() {
        String request = """
                {"size": 1000, "aggs": {"serials": {"terms": {"field": "%s", "size": 1000}}}}""".formatted(row.schemas().field());
        for (NodeProcess node : row.site().queriedNodes())
            Site.await("a search").untilAsserted(() -> {
                RegistryHttp.Reply reply = post(node, "/" + row.topic() + "/_search", request);
                if (isComplete(reply)) Check.require(() -> compareHits(node, reply.json()));
                else {
                    assertThat(reply.status()).as(reply.body()).isEqualTo(200);
                    assertThat(warnings(reply)).isNotEmpty().allMatch(warning -> warning.contains(NOT_CONFIRMED));
                    compareHits(node, reply.json());
                }
            });
    }

    private void compareHits(NodeProcess node, JsonNode found) {
        String what = "the search on " + node.directory().getFileName();
        Check.assertSame(what, hits(found), expected().stream().map(this::hitOf).toList());
        List<Long> serials = found.at("/aggregations/serials/buckets")
                .valueStream()
                .flatMap(bucket ->
                        Collections.nCopies(
                                bucket.path("doc_count").asInt(),
                                bucket.path("key").asLong())
                                .stream())
                .toList();
        List<Entry> decoded = expected().stream()
                .filter(entry -> !row.schemas().isUnknown(entry))
                .toList();
        Check.assertSame(what, serials, Entry.serials(decoded));
    }

    /// The earlier scroll returns each record that has stayed once, or fails. A new one returns exactly all.
    void compareScrolls() {
        JsonNode earlier = firstPage;
        List<String> stayed = atFirstPage.stream()
                .filter(expected().stream().map(this::hitOf).toList()::contains)
                .toList();
        JsonNode first = awaitComplete(row.site().cluster().node(1), "?scroll=1h", "{\"size\": " + PAGE + "}");
        firstPage = first;
        atFirstPage = expected().stream().map(this::hitOf).toList();
        if (earlier != null)
            scroll(earlier)
                    .ifPresent(hits -> assertThat(hits)
                            .as("the scroll that began before")
                            .doesNotHaveDuplicates()
                            .containsAll(stayed));
        Site.await("a whole scroll").untilAsserted(() -> {
            JsonNode page = awaitComplete(row.site().cluster().node(1), "?scroll=1h", "{\"size\": " + 4 * PAGE + "}");
            Optional<List<String>> hits = scroll(page);
            assertThat(hits).isPresent();
            Check.require(() -> Check.assertSame(
                    "the scroll",
                    hits.orElseThrow(),
                    expected().stream().map(this::hitOf).toList()));
        });
    }

    /// Asks the nodes in turn. Empty if a page fails, or says that it is incomplete.
    private Optional<List<String>> scroll(JsonNode first) {
        List<NodeProcess> nodes = row.site().liveNodes();
        List<String> hits = new ArrayList<>();
        JsonNode page = first;
        for (int turn = 1; !hits(page).isEmpty(); turn++) {
            hits.addAll(hits(page));
            String request = "{\"scroll_id\": " + page.path("_scroll_id") + "}";
            RegistryHttp.Reply reply = post(nodes.get(turn % nodes.size()), "/_search/scroll", request);
            if (!isComplete(reply)) return Optional.empty();
            page = reply.json();
        }
        return Optional.of(hits);
    }

    private JsonNode awaitComplete(NodeProcess node, String parameters, String request) {
        String path = "/" + row.topic() + "/_search" + parameters;
        AtomicReference<JsonNode> found = new AtomicReference<>(MissingNode.getInstance());
        Site.await("a complete search").untilAsserted(() -> {
            RegistryHttp.Reply reply = post(node, path, request);
            found.set(reply.json());
            assertThat(isComplete(reply))
                    .as("%s%s", reply.json().path("chronik"), reply.json().path("error"))
                    .isTrue();
        });
        return requireNonNull(found.get());
    }

    private static RegistryHttp.Reply post(NodeProcess node, String path, String request) {
        AT_ONCE.acquireUninterruptibly();
        try {
            return Site.http(node).send("POST", path, request);
        } finally {
            AT_ONCE.release();
        }
    }

    private boolean isComplete(RegistryHttp.Reply reply) {
        if (reply.status() != 200) return false;
        return !reply.json().at("/chronik/incomplete").asBoolean()
                || (row.schemas().lacksOne() && warnings(reply).isEmpty());
    }

    /// Without the one about a record whose schema is not imported yet.
    private List<String> warnings(RegistryHttp.Reply reply) {
        return reply.json()
                .at("/chronik/warnings")
                .valueStream()
                .map(JsonNode::asText)
                .filter(warning ->
                        !(row.schemas().lacksOne() && warning.contains("1 record whose value is not indexed")))
                .toList();
    }

    private List<Entry> expected() {
        return row.isCompacted()
                ? Entry.latest(row.entries())
                : row.entries().stream().filter(entry -> !entry.isTombstone()).toList();
    }

    private String hitOf(Entry entry) {
        return entry.partition() + "-" + entry.offset() + " "
                + (row.schemas().isUnknown(entry) ? "null" : entry.serial());
    }

    /// A hit's source has the field under the name that it was written with, before any that were added.
    private static List<String> hits(JsonNode response) {
        return response.at("/hits/hits")
                .valueStream()
                .map(hit -> hit.path("_id").asText() + " "
                        + hit.path("_source")
                                .valueStream()
                                .findFirst()
                                .filter(JsonNode::isNumber)
                                .map(JsonNode::asText)
                                .orElse("null"))
                .toList();
    }
}
