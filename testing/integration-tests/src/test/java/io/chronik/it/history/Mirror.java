package io.chronik.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.node.NodeProcess;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;

/// The standby has the log's records at their offsets. A mirror may fail only if its source has lost something.
final class Mirror implements Check {
    private final Row row;

    /// Records that a mirror keeps although its source has removed them from the middle of its log.
    private final Set<Entry> everCommitted = new HashSet<>();

    Mirror(Row row) {
        this.row = row;
    }

    /// A link is paused so that a promotion loses records.
    @Override
    public void follow() {
        JsonNode status =
                Site.await("the mirror").ignoreException(AssertionError.class).until(this::status, _ -> true);
        if (!status.path("state").asText().equals("paused")) compare();
    }

    @Override
    public void compare() {
        NodeProcess standby = row.site().standby();
        Map<TopicPartition, Long> starts = row.offsets(OffsetSpec.earliest());
        long end = row.offsets(OffsetSpec.latest()).values().stream()
                .mapToLong(Long::longValue)
                .sum();
        Site.await("the mirror").untilAsserted(() -> {
            JsonNode status = status();
            if (hasOtherSource(status)) linkAgain();
            if (status.path("state").asText().equalsIgnoreCase("failed")) copyAgain(status);
            assertThat(status.path("state").asText()).as("%s", status).isEqualToIgnoringCase("mirroring");
            assertThat(status.findValues("endOffset").stream()
                            .mapToLong(JsonNode::asLong)
                            .sum())
                    .as("the end of %s", status)
                    .isEqualTo(end);

            List<Entry> mirrored = new ArrayList<>(Entry.scan(standby, row.topic()));
            if (row.isEverCompacted())
                Check.assertSame("its keys", Entry.latest(mirrored), Entry.latest(row.entries()));
            else {
                mirrored.removeIf(entry -> isSkipped(entry, starts));
                Check.assertSame("its records", mirrored, row.entries());
            }
        });
        everCommitted.addAll(row.entries());
    }

    /// The mirror's copy of a damaged record is intact.
    private boolean isSkipped(Entry entry, Map<TopicPartition, Long> starts) {
        return row.cases().stream().anyMatch(each -> each.event() == Event.SKIPPED_DAMAGE)
                && everCommitted.contains(entry)
                && entry.offset()
                        >= starts.getOrDefault(new TopicPartition(row.topic(), entry.partition()), Long.MAX_VALUE)
                && row.entries().stream()
                        .noneMatch(each -> each.partition() == entry.partition() && each.offset() == entry.offset());
    }

    private JsonNode status() {
        return row.site().status(row.site().standby(), "/v1/links/" + Site.LINK, "topics", row.topic());
    }

    /// A restored cluster has a new id.
    private static boolean hasOtherSource(JsonNode status) {
        return status.path("cause").asText().contains("belongs to another cluster");
    }

    /// The first row that notices it does this for all.
    private void linkAgain() {
        synchronized (Mirror.class) {
            if (hasOtherSource(status())) row.site().linkAgain();
        }
    }

    private void copyAgain(JsonNode status) {
        Check.require(() -> {
            assertThat(row.effect()).as("the event before %s", status).isNotIn(Effect.KEEPS, Effect.REREADS);
            assertThat(status.path("cause").asText())
                    .as("the cause in %s", status)
                    .isNotBlank();
        });
        Site.run(row.site().standby(), "topic delete " + row.topic()).expectSuccess();
    }
}
