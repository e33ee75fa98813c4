package io.chronik.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.json.JsonMapper;
import io.chronik.api.FindingKind;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Command;
import io.chronik.it.node.Prerequisites;
import io.chronik.protocol.Json;
import io.chronik.protocol.health.ClusterFault;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the generated rules in promtool, with their real durations.
@Tag("tools")
class AlertRulesTest {
    private static final Duration LIMIT = Duration.ofMinutes(5);
    private static final String CHART = "../../packaging/helm/chronik";

    private final Path directory;

    AlertRulesTest(@TempDir Path directory) throws IOException {
        this.directory = directory;
        Files.writeString(
                directory.resolve("rules.yml"),
                Cli.run("generate", "alerts").expectSuccess().out());
    }

    @Test
    void theRulesFireInTheScenarios() throws IOException {
        promtool("check", Files.readString(directory.resolve("rules.yml")));
        promtool(
                "test",
                Files.readString(Path.of("../../testing/integration-tests/src/test/resources/alert-scenarios.yml")));
    }

    @Test
    void eachComplaintOfHealthFiresAnAlertOfItsOwn() throws IOException {
        // Given a cluster for each
        List<Map<String, String>> series = new ArrayList<>();
        for (FindingKind kind : FindingKind.values()) series.add(series("chronik_health_findings", kind.label()));
        for (ClusterFault fault : ClusterFault.values())
            series.add(
                    series(fault.isOutage() ? "chronik_cluster_faults" : "chronik_cluster_node_faults", fault.label()));

        // Then
        var checks = Stream.of("namespace", "alertname", "namespace, alertname")
                .map(labels -> Map.of(
                        "expr",
                        "count(group by (" + labels + ") (ALERTS{alertstate='firing',namespace!=''}))",
                        "eval_time",
                        "10m",
                        "exp_samples",
                        List.of(Map.of("labels", "{}", "value", series.size()))))
                .toList();
        var test = Map.of("interval", "1m", "input_series", series, "promql_expr_test", checks);
        promtool("test", Json.line(Map.of("rule_files", List.of("rules.yml"), "tests", List.of(test))));
    }

    @Test
    void theDashboardDoesNotMissTheQuorumOfAnEarlierRelease() throws IOException {
        // Given an upgraded node that is starting, and an older controller that resigns after a minute
        var series = List.of(
                Map.of("series", "chronik_quorum_connected", "values", "0 0"),
                Map.of("series", "kafka_brokers", "values", "2 2"),
                Map.of("series", "kafka_controller_kafkacontroller_activecontrollercount", "values", "1 0"));
        String status = new JsonMapper()
                .readTree(Cli.run("generate", "grafana-dashboard").out())
                .at("/panels/0/targets/0/expr")
                .asText()
                .replaceAll("\\$(job|namespace)", "");

        // Then it is "Unknown", and only later "No quorum"
        var checks = List.of(
                Map.of("expr", status, "eval_time", "0m", "exp_samples", List.of(Map.of("labels", "{}", "value", -1))),
                Map.of("expr", status, "eval_time", "1m", "exp_samples", List.of(Map.of("labels", "{}", "value", 3))));
        var test = Map.of("interval", "1m", "input_series", series, "promql_expr_test", checks);
        promtool("test", Json.line(Map.of("tests", List.of(test))));
    }

    private static Map<String, String> series(String metric, String kind) {
        return Map.of(
                "series",
                "%s{job='chronik',namespace='%s',kind='%s'}".formatted(metric, kind, kind),
                "values",
                "1+0x10");
    }

    @Test
    void theChartSelectsItsOwnNodes() throws IOException {
        String object = helm(
                        "enabled=true",
                        "runbookUrl=https://example.com/it's",
                        "disabled={ChronikDiskLow}",
                        "labels.team=a")
                .expectSuccess()
                .out();

        assertThat(object)
                .contains(
                        "job=\"shop-chronik-nodes\",namespace=\"prod\"",
                        "https://example.com/it's#chroniknoquorum",
                        "team: a",
                        "{{ $value }}")
                .doesNotContain("job=\"chronik\"", "ChronikDiskLow");
        promtool("check", object.substring(object.indexOf("  groups:")));
        assertThat(helm("enabled=true", "disabled={DiskLow}").err()).contains("unknown alerts: DiskLow");
        assertThat(helm("enabled=true", "runbookUrl=a#b").err()).contains("runbookUrl");
    }

    private static Command.Result helm(String... values) {
        String tools = Prerequisites.install("Helm", CHART + "/../install.sh");
        List<String> command = new ArrayList<>(List.of(
                tools + "/helm",
                "template",
                "shop",
                CHART,
                "--namespace=prod",
                "--set=image.repository=chronik",
                "--show-only=templates/prometheusrule.yaml"));
        for (String value : values) command.add("--set=prometheusRule." + value);
        return Command.run(LIMIT, command);
    }

    private void promtool(String verb, String content) throws IOException {
        Path file = Files.writeString(directory.resolve(verb + ".yml"), content);
        String tools = Prerequisites.install("Prometheus", "./prometheus.sh");
        Command.run(LIMIT, List.of(tools + "/promtool", verb, "rules", file.toString()))
                .expectSuccess();
    }
}
