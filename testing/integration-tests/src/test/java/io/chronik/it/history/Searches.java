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
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Searches a row's topic. A response may say that it is incomplete, but must not be wrong otherwise.
final class Searches {
    private static final int PAGE = 4;
    private static final int MAX_PAGES = 100;

    /// A search waits only briefly for its index, so on an overloaded node none would be complete.
    private static final Semaphore AT_ONCE = new Semaphore(3, true);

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
                assertThat(isComplete(reply) || isUnconfirmed(reply))
                        .as("%s%s", reply.json().path("chronik"), reply.json().path("error"))
                        .isTrue();
                judge(List.of(reply), () -> compareHits(node, reply.json()));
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
        List<Entry> decoded = expected().stream().filter(this::hasValue).toList();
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
        if (earlier != null) {
            List<RegistryHttp.Reply> pages = scroll(earlier);
            if (pages.stream().allMatch(this::isComplete))
                assertThat(hits(earlier, pages))
                        .as("the scroll that began before")
                        .doesNotHaveDuplicates()
                        .containsAll(stayed);
        }
        Site.await("a whole scroll").untilAsserted(() -> {
            JsonNode page = awaitComplete(row.site().cluster().node(1), "?scroll=1h", "{\"size\": " + 4 * PAGE + "}");
            List<RegistryHttp.Reply> pages = scroll(page);
            assertThat(pages).allMatch(reply -> isComplete(reply) || isUnconfirmed(reply));
            judge(
                    pages,
                    () -> Check.assertSame(
                            "the scroll",
                            hits(page, pages),
                            expected().stream().map(this::hitOf).toList()));
        });
    }

    /// Complete responses must be right the first time.
    private void judge(List<RegistryHttp.Reply> replies, Runnable assertion) {
        if (replies.stream().allMatch(this::isComplete)) Check.require(assertion);
        else assertion.run();
    }

    /// The pages after the first, from the nodes in turn, up to one that is empty or has failed.
    private List<RegistryHttp.Reply> scroll(JsonNode first) {
        List<NodeProcess> nodes = row.site().liveNodes();
        List<RegistryHttp.Reply> pages = new ArrayList<>();
        for (JsonNode page = first;
                !hits(page).isEmpty();
                page = pages.getLast().json()) {
            assertThat(pages).as("the pages of a scroll").hasSizeLessThan(MAX_PAGES);
            String request = "{\"scroll_id\": " + page.path("_scroll_id") + "}";
            pages.add(post(nodes.get((pages.size() + 1) % nodes.size()), "/_search/scroll", request));
        }
        return pages;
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

    /// A busy node says that an index without a lag is behind. Its hits must become right all the same, and the
    /// first page of a scroll must be complete.
    private boolean isUnconfirmed(RegistryHttp.Reply reply) {
        List<String> warnings = warnings(reply);
        return !warnings.isEmpty() && warnings.stream().allMatch(text -> text.contains("is behind the log, so"));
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

    /// Without compaction, a tombstone is a record like any other, as it is in SQL.
    private List<Entry> expected() {
        return row.isCompacted() ? Entry.latest(row.entries()) : row.entries();
    }

    private boolean hasValue(Entry entry) {
        return !entry.isTombstone() && !row.schemas().isUnknown(entry);
    }

    private String hitOf(Entry entry) {
        return entry.partition() + "-" + entry.offset() + " " + (hasValue(entry) ? entry.serial() : "null");
    }

    private static List<String> hits(JsonNode first, List<RegistryHttp.Reply> later) {
        return Stream.concat(Stream.of(first), later.stream().map(RegistryHttp.Reply::json))
                .flatMap(page -> hits(page).stream())
                .toList();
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
