package io.chronik.bench.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;

/// The Iceberg table of a topic, as its node's status and catalog show it.
record IcebergTable(QueriedNode node, String topic, String name) {
    private static final String ENABLE = "chronik.iceberg.enable";

    /// Starts a new table, which gets the records that the topic already has.
    static IcebergTable enable(QueriedNode node, String topic, Duration commitInterval) {
        String name = "table-" + Long.toHexString(System.nanoTime());
        node.topics.alter(
                topic,
                Map.of(
                        ENABLE,
                        "true",
                        "chronik.iceberg.table.name",
                        name,
                        "chronik.iceberg.commit.interval.ms",
                        Long.toString(commitInterval.toMillis())));
        return new IcebergTable(node, topic, name);
    }

    void disable() {
        node.topics.alter(topic, Map.of(ENABLE, "false"));
    }

    /// By the status, which costs less to request than the metadata.
    boolean hasRows(long count) {
        return status().path("rows").asLong() >= count;
    }

    /// Waits until a reader of the catalog gets exactly this many rows, none of them with an error.
    IcebergTable awaitReadable(long count) {
        Timing.await(() -> hasRows(count) && readableRows() >= count);
        if (readableRows() != count || status().required("errorRecords").asLong() > 0)
            throw new IllegalStateException("expected " + count + " rows without errors, but got " + status());
        return this;
    }

    long sizeBytes() {
        return status().required("bytes").asLong();
    }

    long dataFiles() {
        return status().required("files").asLong();
    }

    Path directory() {
        return Path.of(URI.create(status().required("location").asText()));
    }

    private long readableRows() {
        JsonNode metadata =
                node.http.get("/iceberg/v1/namespaces/chronik/tables/" + name).required("metadata");
        return metadata.path("snapshots")
                .valueStream()
                .filter(snapshot -> snapshot.path("snapshot-id").equals(metadata.path("current-snapshot-id")))
                .mapToLong(snapshot ->
                        snapshot.requiredAt("/summary/total-records").asLong())
                .sum();
    }

    private JsonNode status() {
        JsonNode status = node.http
                .get("/v1/iceberg")
                .required("tables")
                .valueStream()
                .filter(table -> table.path("table").asText().equals(name))
                .findFirst()
                .orElse(MissingNode.getInstance());
        if (status.path("problem").isTextual()) throw new IllegalStateException("the table has failed: " + status);
        return status;
    }
}
