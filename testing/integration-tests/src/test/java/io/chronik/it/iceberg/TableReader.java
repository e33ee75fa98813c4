package io.chronik.it.iceberg;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.it.files.OtherClients;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Pages;
import io.chronik.it.node.Soak;
import io.chronik.objectstore.s3.SeaweedFs;
import io.chronik.protocol.Json;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Reads tables through one node's catalog, with the programs in `clients/python`.
public final class TableReader {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final NodeProcess node;
    private final Map<String, Object> catalog = new HashMap<>();

    /// For a store that is a directory.
    public TableReader(NodeProcess node) {
        OtherClients.install("python");
        this.node = node;
        catalog.put("uri", "http://" + node.httpAddress() + "/iceberg");
    }

    public TableReader(NodeProcess node, SeaweedFs bucket) {
        this(node);
        catalog.put("s3.endpoint", bucket.endpoint().toString());
        catalog.put("client.region", "us-east-1");
        catalog.put("s3.access-key-id", SeaweedFs.READER_ACCESS_KEY);
        catalog.put("s3.secret-access-key", SeaweedFs.SECRET_KEY);
    }

    /// Fails with an [AssertionError] while the node does not list the table.
    public JsonNode status(String table) {
        String body = Pages.get(node.httpAddress(), "/v1/iceberg").body();
        return parse(body)
                .path("tables")
                .valueStream()
                .filter(status -> status.path("table").asText().equals(table))
                .findFirst()
                .orElseThrow(() -> new AssertionError("there is no table " + table + " in " + body));
    }

    public static boolean isCaughtUp(JsonNode status) {
        return status.path("state").asText().equals("active")
                && status.path("lagOffsets").asLong(-1) == 0;
    }

    /// An array of rows under the name of each table. All simple values are text.
    public JsonNode rows(String... tables) {
        return parse(run(
                "iceberg.py",
                Map.of(),
                Stream.concat(Stream.of("rows"), Stream.of(tables)).toList()));
    }

    /// A JSON array with the full and incremental scans for each request, as `scan` in `iceberg.py` describes them.
    public String scans(List<Map<String, Object>> requests) {
        return run(
                "iceberg.py",
                Map.of(),
                Stream.concat(Stream.of("scans"), requests.stream().map(Json::line))
                        .toList());
    }

    /// Runs `iceberg_comparison.py`.
    ///
    /// @param engines separated by commas
    void compareWithSql(String engines, Map<String, String> variables) {
        run("iceberg_comparison.py", variables, List.of(engines, node.bootstrap()))
                .lines()
                .forEach(line -> System.out.println("files: " + engines + ", " + line));
    }

    /// Returns the number of snapshots of each operation.
    ///
    /// @param committed three longs for each record: its partition, its offset and its field `n`
    JsonNode checkSnapshots(String table, Path committed) {
        return parse(run("iceberg.py", Map.of(), List.of("snapshots", table, committed.toString())));
    }

    String run(String program, Map<String, String> variables, List<String> arguments) {
        Map<String, String> environment = new HashMap<>(variables);
        environment.put("CATALOG", Json.line(catalog));
        environment.put("AWS_EC2_METADATA_DISABLED", "true");
        environment.put("PYTHONDONTWRITEBYTECODE", "1");
        List<String> command = new ArrayList<>(OtherClients.python(program));
        command.addAll(arguments);
        return Command.run(Duration.ofMinutes(Soak.NIGHTLY ? 60 : 15), environment, "", command)
                .expectSuccess()
                .out();
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (JsonProcessingException e) {
            throw new AssertionError("not JSON: " + json, e);
        }
    }
}
