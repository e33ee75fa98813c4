package io.chronik.it.sql;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;

/// Compares the Iceberg table of a [RandomTopic] with the format's library, after each version. Requests and responses
/// are those of `iceberg.py scans`.
final class TableChecker {
    private final RandomTopic topic;
    private final List<JsonNode> responses = new ArrayList<>();

    TableChecker(RandomTopic topic) {
        this.topic = topic;
    }

    Map<String, Object> request() {
        List<Long> starts =
                responses.stream().map(each -> each.path("snapshot").asLong()).toList();
        return Map.of("table", topic.name, "end", topic.records.size(), "starts", starts);
    }

    void check(JsonNode response) throws IOException {
        String what = topic.name + " at version " + responses.size();
        assertThat(checkRows(what, response.path("rows")))
                .as(what)
                .containsExactlyInAnyOrderElementsOf(topic.isLatest ? topic.lastOffsets.values() : offsetsFrom(0));
        for (int version = 0; version < responses.size(); version++) {
            JsonNode start = responses.get(version);
            JsonNode increment = response.path("increments").required(version);
            String since = what + ", since version " + version;
            if (increment.isTextual()) {
                assertThat(mayHaveExpired(start, response))
                        .as("%s: %s", since, increment)
                        .isTrue();
                continue;
            }
            List<Integer> appended = offsetsFrom(start.path("end").asInt());
            List<Integer> offsets = checkRows(since, increment);
            // An incremental scan skips a commit that replaces rows.
            if (topic.isLatest) assertThat(offsets).as(since).isSubsetOf(appended);
            else assertThat(offsets).as(since).containsExactlyInAnyOrderElementsOf(appended);
        }
        responses.add(response);
    }

    /// Fails unless the table has gone through what the history is meant to test.
    void checkCoverage() {
        if (topic.format == LibraryFormat.AVRO || topic.format == LibraryFormat.PROTOBUF)
            assertChange("a rename", (old, next) -> isSame("id", old, next) && !isSame("name", old, next));
        if (topic.format != LibraryFormat.PROTOBUF)
            assertChange("a wider type", (old, next) -> isRetyped("long", old, next));
        assertThat(responses)
                .as("%s has a conversion", topic.name)
                .anyMatch(response -> response.hasNonNull("conversion"));
        if (topic.isLatest)
            assertThat(responses.getFirst().findValuesAsText("_key"))
                    .as("%s has a final delete", topic.name)
                    .anyMatch(key -> !topic.lastOffsets.containsKey(key));
    }

    /// Returns their offsets.
    private List<Integer> checkRows(String what, JsonNode rows) throws IOException {
        List<Integer> offsets = new ArrayList<>();
        for (JsonNode row : rows) {
            int offset = row.required("_offset").asInt();
            assertThat(topic.known(row)).as("%s: %s", what, row).isEqualTo(topic.records.get(offset));
            assertThat(RandomHistory.byFirstNames(JsonValues.leaves(row)))
                    .as("%s, with removed fields: %s", what, row)
                    .doesNotContainKey("_error")
                    .containsAllEntriesOf(topic.ownLeaves(offset));
            offsets.add(offset);
        }
        return offsets;
    }

    private List<Integer> offsetsFrom(int first) {
        return IntStream.range(first, topic.records.size()).boxed().toList();
    }

    /// Of the manual's cases in which a conversion expires the earlier snapshots, these two can occur here.
    private boolean mayHaveExpired(JsonNode start, JsonNode now) {
        if (topic.isLatest) return !isSame("conversion", start, now);
        return responses.subList(responses.indexOf(start), responses.size()).stream()
                .anyMatch(then -> hasChange(then, now, (old, next) -> isRetyped("decimal", old, next)));
    }

    private void assertChange(String what, BiPredicate<JsonNode, JsonNode> change) {
        assertThat(IntStream.range(1, responses.size()))
                .as("%s has %s", topic.name, what)
                .anyMatch(version -> hasChange(responses.get(version - 1), responses.get(version), change));
    }

    private static boolean hasChange(JsonNode before, JsonNode after, BiPredicate<JsonNode, JsonNode> change) {
        return before.path("columns")
                .valueStream()
                .anyMatch(old -> after.path("columns").valueStream().anyMatch(next -> change.test(old, next)));
    }

    private static boolean isRetyped(String from, JsonNode old, JsonNode next) {
        return isSame("name", old, next) && old.path("type").asText().startsWith(from) && !isSame("type", old, next);
    }

    private static boolean isSame(String member, JsonNode one, JsonNode other) {
        return one.required(member).equals(other.required(member));
    }
}
