package io.chronik.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.node.Command;
import java.util.List;

/// What the cluster says about a row, once its followers agree with the log again.
final class Reports {
    private final Row row;

    Reports(Row row) {
        this.row = row;
    }

    void verify() {
        Site site = row.site();
        Site.await("an intact backup").untilAsserted(() -> site.verifyBackup().expectSuccess());
        boolean isEqual =
                row.isCompacted() || Entry.scan(site.standby(), row.topic()).equals(row.entries());
        Site.await("link verify").untilAsserted(() -> {
            Command.Result result =
                    Site.run(site.standby(), "link verify " + Site.LINK + " --wait 2s --topics " + row.topic());
            assertThat(result.exitCode() == 0)
                    .as("the mirror is equal, by %s", result)
                    .isEqualTo(isEqual);
        });
    }

    /// Warnings may recall what was lost, but nothing may still be wrong.
    void health() {
        Site.await("health").untilAsserted(() -> {
            JsonNode health = row.site().health();
            assertThat(health.path("problems").isArray()).as("%s", health).isTrue();
            assertThat(findings(health.path("problems"))).as("the problems").isEmpty();
            List<String> warnings = findings(health.path("warnings"));
            if (row.cases().stream().anyMatch(each -> each.event().effect != Effect.KEEPS))
                assertThat(warnings).noneMatch(text -> text.contains("stopped") || text.contains("failing"));
            else assertThat(warnings).as("the warnings").isEmpty();
        });
    }

    private List<String> findings(JsonNode texts) {
        return texts.valueStream()
                .map(JsonNode::asText)
                .filter(text -> text.contains(row.name()))
                .toList();
    }
}
