package io.chronik.it.history;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.chronik.it.node.NodeProcess;
import java.nio.file.Path;

/// Queries a row's topic. A query may fail, but must never be wrong.
final class Queries implements Check {
    private final Row row;

    Queries(Row row) {
        this.row = row;
    }

    /// Does not wait for the Parquet copies, which may still be those from before the event.
    void compareResults() {
        row.site().queriedNodes().forEach(this::compareOn);
    }

    @Override
    public void follow() {
        for (NodeProcess node : row.site().queriedNodes())
            Site.await("the Parquet copies").untilAsserted(() -> {
                JsonNode status = row.site().status(node, "/v1/sql/copies", "topics", row.topic());
                assertThat(status.path("caughtUp").asBoolean()).as("%s", status).isTrue();
            });
    }

    /// Compares the copies, also those in the store.
    @Override
    public void compare() {
        follow();
        for (NodeProcess node : row.site().queriedNodes()) {
            Site.await("the Parquet copies on " + node.directory().getFileName())
                    .untilAsserted(() -> assertThat(
                                    compareOn(node).at("/stats/parquetRecords").asInt())
                            .as("the records that came from copies")
                            .isEqualTo(row.entries().size()));
        }
        Path objects = row.site().store().resolve("parquet").resolve(row.topic());
        Site.await("the Parquet copies in the store")
                .untilAsserted(() -> Check.assertSame(
                        "their rows",
                        row.site().files().parquet(objects, row.schemas().field()),
                        row.lines()));
    }

    private JsonNode compareOn(NodeProcess node) {
        String request = "{\"query\": \"SELECT _partition, _offset, _key, %s FROM %s\"}"
                .formatted(row.schemas().field(), row.topic());
        JsonNode result = Site.await("a result")
                .until(() -> Site.http(node).send("POST", "/v1/sql", request), reply -> reply.status() == 200)
                .json();
        Check.require(() -> Check.assertSame(
                "the query on " + node.directory().getFileName(), Entry.lines(result.path("rows")), row.lines()));
        return result;
    }
}
