package io.chronik.cli.generate;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `chronik generate alerts`. The Helm chart has its default output, and replaces the selector and the runbook there.
@Command(
        name = "alerts",
        description = {
            "Print Prometheus alerting rules.",
            "They cover outages, disk space, and every problem and warning of `chronik health`."
        },
        footer = {
            "",
            "Examples:",
            "  chronik generate alerts > chronik-alerts.yml",
            "  chronik generate alerts --selector 'job=~\"chronik-.*\"'"
        })
final class AlertsCommand extends GenerateCommand.Printing {
    private static final String LABEL = "[a-zA-Z_]\\w*";
    private static final String MATCHER = " *" + LABEL + " *(=|!=|=~|!~) *\"([^\"\\\\\\p{Cc}]|\\\\[\"\\\\])*+\" *";

    @Option(
            names = "--selector",
            paramLabel = "MATCHERS",
            description =
                    "The label matchers that select the nodes of one or more clusters (default: job=\"chronik\").")
    private String selector = "job=\"chronik\"";

    @Option(
            names = "--cluster-labels",
            paramLabel = "LABEL",
            split = ",",
            description = "The target labels that tell clusters apart (default: cluster,namespace,job).")
    private List<String> clusterLabels = List.of("cluster", "namespace", "job");

    @Option(
            names = "--runbook-url",
            paramLabel = "URL",
            description = "The address of the manual's page of alerts (default: docs/alerts.md).")
    private String runbookUrl = "docs/alerts.md";

    @Override
    String text() {
        require(
                selector.matches(MATCHER + "(," + MATCHER + ")*"),
                "--selector must be label matchers without braces, such as 'job=\"chronik\",namespace=\"prod\"'");
        require(
                !clusterLabels.isEmpty() && clusterLabels.stream().allMatch(label -> label.matches(LABEL)),
                "--cluster-labels must be label names, such as namespace,job");
        // Prometheus expands braces in an annotation.
        require(runbookUrl.matches("[^\\s\\p{Cc}{}#]+"), "--runbook-url must be a URL without spaces, braces or #");
        return GenerateCommand.template("alerts.yml")
                + Stream.concat(MetricAlerts.all(), HealthAlerts.all())
                        .sorted(Comparator.comparing(Alert::severity))
                        .map(this::rule)
                        .collect(Collectors.joining());
    }

    private String rule(Alert alert) {
        String expression = alert.expression()
                .replace("$cluster", String.join(", ", clusterLabels))
                .replace("$nodes", selector);
        return GenerateCommand.template("alerts-rule.yml")
                .formatted(
                        alert.name(),
                        quoted(expression),
                        alert.minutes(),
                        alert.severity(),
                        quoted(alert.summary()),
                        quoted(alert.summary() + " " + alert.firstStep()),
                        quoted(runbookUrl + "#" + alert.name().toLowerCase(Locale.ROOT)));
    }

    /// The text in YAML's single quotes, which leave the double quotes of PromQL readable.
    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }
}
