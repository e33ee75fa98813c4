package io.chronik.it.fault;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Pages;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Prerequisites;
import io.chronik.it.node.Service;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.IntUnaryOperator;
import java.util.regex.Pattern;

/// A real Prometheus with two copies of the generated rules. Those with `pace="outage"` fire within seconds, and
/// those with `pace="restart"` in a quarter of their real time.
final class Prometheus implements AutoCloseable {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final String address = "127.0.0.1:" + Ports.free(1);
    private final Path directory;
    private final Service server;
    private final JsonNode panels;

    Prometheus(Path directory) throws IOException {
        String tools = Prerequisites.install("Prometheus", "./prometheus.sh");
        this.directory = Files.createDirectories(directory);
        panels = JSON.readTree(
                        Cli.run("generate", "grafana-dashboard").expectSuccess().out())
                .path("panels");
        writeRules("outage", _ -> 6);
        writeRules("restart", minutes -> 15 * minutes);
        Path config = Files.writeString(directory.resolve("prometheus.yml"), """
                rule_files: [outage.yml, restart.yml]
                scrape_configs:
                  - job_name: chronik
                    scrape_interval: 3s
                    file_sd_configs: [{files: [targets.json], refresh_interval: 1s}]
                """);
        server = new Service(
                        directory.resolve("log"),
                        List.of(
                                tools + "/prometheus",
                                "--config.file=" + config,
                                "--storage.tsdb.path=" + directory.resolve("data"),
                                "--web.listen-address=" + address))
                .start();
    }

    private void writeRules(String pace, IntUnaryOperator secondsOfMinutes) throws IOException {
        String rules = Cli.run("generate", "alerts")
                .expectSuccess()
                .out()
                .replace("[90s]", "[1m]")
                .replace("interval: 15s", "interval: 2s")
                .replace("labels:\n", "labels:\n          pace: " + pace + "\n");
        Files.writeString(
                directory.resolve(pace + ".yml"),
                Pattern.compile("\\b(\\d+)m\\b")
                        .matcher(rules)
                        .replaceAll(time -> secondsOfMinutes.applyAsInt(Integer.parseInt(time.group(1))) + "s"));
    }

    /// Other targets vanish, as those of deleted pods do.
    void scrape(List<String> targets) throws IOException {
        Files.writeString(
                directory.resolve("targets.json"), JSON.writeValueAsString(List.of(Map.of("targets", targets))));
    }

    /// The names of the alerts that `expression` returns, without their common prefix.
    List<String> alerts(String expression) throws IOException {
        return query(expression).findValuesAsText("alertname").stream()
                .map(name -> name.substring("Chronik".length()))
                .distinct()
                .sorted()
                .toList();
    }

    /// Runs the queries of all panels, and returns the texts of the top row.
    List<String> topRow() throws IOException {
        List<String> shown = new ArrayList<>();
        for (JsonNode panel : panels) {
            JsonNode result = query(panel.at("/targets/0/expr")
                    .asText()
                    .replace("$job", "chronik")
                    .replace("$namespace", "")
                    .replace("$__rate_interval", "1m"));
            if (!panel.path("type").asText().equals("stat")) continue;
            assertThat(result).hasSize(1);
            String value = result.at("/0/value/1").asText();
            shown.add(panel.at("/fieldConfig/defaults/mappings/0/options/" + value + "/text")
                    .asText(value));
        }
        return shown;
    }

    JsonNode query(String expression) throws IOException {
        var response =
                Pages.get(address, "/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return JSON.readTree(response.body()).at("/data/result");
    }

    @Override
    public void close() {
        server.close();
    }
}
