package io.chronik.cli.reference;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.api.metrics.MetricFamilies.Definition;
import io.chronik.http.Parameter;
import io.chronik.http.Route;
import io.chronik.protocol.AdminResults;
import io.chronik.registry.api.Routes;
import io.chronik.server.Node;
import io.chronik.server.TestCluster;
import io.chronik.server.feature.NodeContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Keeps the references of the HTTP API and of the metrics in step with what a node with all features of the
/// distribution registers. The text outside the markers of a page is written by hand.
class NodeReferenceTest {
    private static final Path REFERENCE = Path.of("../../docs/reference");
    private static final String UPDATE = "mvn -q test -pl :chronik-cli -am -Dtest=NodeReferenceTest"
            + " -Dsurefire.failIfNoSpecifiedTests=false -Dgolden.rewrite=true";
    private static final String BEGIN = "<!-- Generated; NodeReferenceTest says how to update it. -->\n";
    private static final String END = "<!-- End of the generated part. -->\n";

    private static List<Route> routes = List.of();
    private static List<Definition> metrics = List.of();

    @BeforeAll
    static void readWhatANodeRegisters(@TempDir Path directory) {
        try (var cluster = new TestCluster(directory, 1, "chronik.http.listener=127.0.0.1:0")) {
            Node node = cluster.node(1);
            startGroupCoordinator(node);
            NodeContext context = node.context().node();
            routes = context.router().routes();
            metrics = context.metrics().definitions();
        }
    }

    /// The group metrics are registered by the first group request.
    private static void startGroupCoordinator(Node node) {
        try (Admin admin = Admin.create(node.context().clientProperties())) {
            AdminResults.await(admin.listGroups().all());
        }
    }

    @Test
    void openApiDocumentMatchesTheRoutes() throws IOException {
        assertCurrent(REFERENCE.resolve("openapi.json"), OpenApiDocument.of(routes));
    }

    @Test
    void routeTableMatchesTheRoutes() throws IOException {
        Stream<String> rows = routes.stream()
                .sorted(Comparator.comparing(route -> route.path().toString()))
                .map(route -> row(
                        code(Stream.of(route.toString())),
                        route.access().name(),
                        route.description(),
                        code(route.parameters().stream()
                                .map(Parameter::name)
                                .filter(name -> !route.path().parameterNames().contains(name)))));

        assertTable("http-api.md", row("Route", "Access", "Description", "Parameters"), rows);
    }

    @Test
    void registryTableMatchesItsRoutes() throws IOException {
        Stream<String> rows = Routes.all().stream()
                .map(route -> row(
                        code(Stream.of(route.method() + " " + route.pattern())),
                        switch (route.scope()) {
                            case NONE, PUBLIC_STATE -> "None";
                            case SUBJECT -> route.access() + " on the subject";
                            case FILTERED -> route.access() + " on each subject returned";
                            case GLOBAL -> route.access() + " on the cluster";
                        },
                        route.description(),
                        code(route.parameters().stream().map(parameter -> parameter.name()))));
        assertTable("schema-registry-api.md", row("Route", "ACL", "Description", "Parameters"), rows);
    }

    @Test
    void metricsTableMatchesTheMetrics() throws IOException {
        Stream<String> rows = metrics.stream()
                .sorted(Comparator.comparing(Definition::name))
                .map(metric -> row(
                        code(Stream.of(metric.name())), metric.type(), code(metric.labels().stream()), metric.help()));

        assertTable("metrics.md", row("Metric", "Type", "Labels", "Description"), rows);
    }

    private static String row(String... cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }

    private static String code(Stream<String> names) {
        return names.map(name -> "`" + name + "`").collect(joining(", "));
    }

    private static void assertTable(String name, String header, Stream<String> rows) throws IOException {
        Path file = REFERENCE.resolve(name);
        String page = Files.readString(file);
        String table = header + header.replaceAll("[^|\n]+", "---") + rows.collect(joining());
        assertCurrent(
                file,
                page.substring(0, page.indexOf(BEGIN)) + BEGIN + "\n" + table + "\n"
                        + page.substring(page.indexOf(END)));
    }

    private static void assertCurrent(Path file, String current) throws IOException {
        if (Boolean.getBoolean("golden.rewrite")) Files.writeString(file, current);
        assertThat(file).as("the file is out of date; run: " + UPDATE).hasContent(current);
    }
}
