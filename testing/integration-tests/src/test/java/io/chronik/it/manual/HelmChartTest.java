package io.chronik.it.manual;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Pages;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Tests the Helm chart and its page as far as that is possible without Kubernetes. `packaging/test/helm` does the
/// rest.
@Tag("tools")
class HelmChartTest {
    private static final Path PACKAGING = Path.of("../..", "packaging").toAbsolutePath();
    private static final Duration LIMIT = Duration.ofMinutes(10);

    /// Renders instead of installing. For `--reuse-values`, it keeps the options of the earlier calls.
    private static final String HELM = """
            options=()
            for word in "$@"; do
              case $word in install | upgrade | --install | --reuse-values | chronik | packaging/*) ;; *) options+=("$word") ;; esac
            done
            printf '%s\\n' "${options[@]}" >>helm-options
            mapfile -t options <helm-options
            exec "$TOOLS/helm" template chronik packaging/helm/chronik "${options[@]}"
            """;

    /// Runs the command of `kubectl exec` here, and skips the others.
    private static final String KUBECTL = """
            [ "$1" = exec ] || exit 0
            until [ "$1" = -- ]; do shift; done
            exec "${@:2}"
            """;

    private static String tools() {
        return Command.run(LIMIT, List.of(PACKAGING.resolve("helm/install.sh").toString()))
                .expectSuccess()
                .out()
                .strip();
    }

    @Test
    void theRenderedObjectsAreValidAndSafe() {
        String tools = tools();
        List<String> tests = List.of(tools + "/python", "-B", PACKAGING + "/helm/test_chart.py");

        Command.Result result = Command.run(LIMIT, Map.of("PATH", tools + ":" + System.getenv("PATH")), "", tests);

        assertThat(result.expectSuccess().err()).containsPattern("Ran [1-9]\\d* tests");
    }

    @Test
    void theCommandsOfThePageRender(@TempDir Path directory) throws IOException {
        Files.createSymbolicLink(directory.resolve("packaging"), PACKAGING);
        Files.writeString(directory.resolve("metrics-password"), "a password");
        Files.writeString(directory.resolve("cluster.yaml"), "- topic: orders\n");
        try (NodeProcess node = NodeProcess.in(directory.resolve("node"))
                        .set("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .set("super.users", "User:ANONYMOUS")
                        .start();
                ManualPage page = ManualPage.of("kubernetes.md", directory)) {
            page.environment("TOOLS", tools())
                    .environment("CHRONIK_BOOTSTRAP", node.bootstrap())
                    .program("helm", HELM)
                    .program("kubectl", KUBECTL)
                    .exempt("docker load", "needs a container engine and a registry")
                    .exempt("--from-file=tls.crt", "needs Kubernetes")
                    .exempt("chronik-recovery", "needs Kubernetes")
                    .exempt("get configmap chronik-rollout", "needs Kubernetes");

            assertThat(page.run("helm install").out()).contains("registry.example.com/chronik:1", "storage: 100Gi");
            assertThat(page.run("cluster health").out()).startsWith("healthy");
            assertThat(page.run("auth.secretName").out()).contains("CLIENTS:SASL_SSL");
            page.run("user set ann");
            assertThat(page.run("apply.file").out()).contains("kind: Job", "topic: orders", "chronik-users");
            assertThat(page.run("external.yaml").out()).contains("type: LoadBalancer", "kafka-2.example.com");
            assertThat(page.run("NodePort").out()).contains("nodePort: 30092", "nodePort: 30094");
            assertThat(page.run("rack.fromZone").out()).contains("POD_ZONE");
            assertThat(page.run("serviceMonitor").out()).contains("kind: ServiceMonitor", "kind: PrometheusRule");
            assertThat(page.run("image.tag=2").out()).contains("registry.example.com/chronik:2");
            page.run("finalize");
            assertThat(page.run("replicas=4").out()).contains("name: chronik-external-3");
            assertThat(page.run("drainedNodes").out()).doesNotContain("name: chronik-external-3");
            page.assertEveryCommandCovered();
            assertThat(Pages.get(node.httpAddress(), "/readyz?inSync=true").statusCode())
                    .isEqualTo(200);
        }
    }
}
