package io.chronik.cli.generate;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.cli.Chronik;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AlertsCommandTest {
    private static String run(int exitCode, String... words) {
        StringWriter out = new StringWriter();
        int actual = Chronik.commandLine(words)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(words);
        assertThat(actual).as(out.toString()).isEqualTo(exitCode);
        return out.toString();
    }

    private static List<String> found(String regex, String text) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .toList();
    }

    @Test
    void theChartHasTheCurrentRules() throws IOException {
        Path file = Path.of("../../packaging/helm/chronik/files/alerts.yaml");
        String rules = run(0, "generate", "alerts");
        if (Boolean.getBoolean("golden.rewrite")) Files.writeString(file, rules);

        assertThat(file)
                .as("replace the file with the output of `./chronik generate alerts`")
                .hasContent(rules);
    }

    @Test
    void eachAlertLinksToItsSectionOfTheRunbook() throws IOException {
        String page = Files.readString(Path.of("../../docs/alerts.md")).toLowerCase(Locale.ROOT);

        assertThat(found("runbook_url: 'docs/alerts.md#(.*)'", run(0, "generate", "alerts")))
                .isNotEmpty()
                .doesNotHaveDuplicates()
                .isEqualTo(found("### (.*)", page));
    }

    /// Another test keeps the reference in step with the node.
    @ParameterizedTest
    @ValueSource(strings = {"alerts", "grafana-dashboard"})
    void everyMetricExists(String file) throws IOException {
        String reference = Files.readString(Path.of("../../docs/reference/metrics.md"));

        assertThat(found("\\b([a-z]+_\\w+?)(_bucket)?(\\{|, job)", run(0, "generate", file)))
                .hasSizeGreaterThan(20)
                .isSubsetOf(found("(?m)^\\| `(\\w+)`", reference));
    }

    @Test
    void theOptionsApplyToEveryRuleAndStayText() {
        String rules = run(
                0,
                "generate",
                "alerts",
                "--selector=team=\"it's $cluster\"",
                "--cluster-labels=site",
                "--runbook-url=https://example.com/a%20b");

        assertThat(found("\\w\\{(.*?)[,}]", rules)).containsOnly("team=\"it''s $cluster\"");
        assertThat(found("(?:by|on) \\((\\w+)", rules)).containsOnly("site");
        assertThat(found("runbook_url: '(.*)#", rules)).containsOnly("https://example.com/a%20b");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--selector=",
                "--selector=job=chronik",
                "--selector={job=\"a\"}",
                "--selector=job=~\"a\\.b\"",
                "--cluster-labels=a-b",
                "--runbook-url={{.}}",
                "--runbook-url=a#b"
            })
    void aBadOptionIsNamed(String option) {
        assertThat(run(2, "generate", "alerts", option))
                .contains(option.substring(0, option.indexOf('=')) + " must be");
    }
}
