package io.chronik.it.released;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.chronik.cli.Chronik;
import io.chronik.it.node.Clients;
import io.chronik.it.node.LocalNodes;
import io.chronik.it.node.Node;
import io.chronik.it.node.Pages;
import io.chronik.it.node.TempDirs;
import io.chronik.net.TestPorts;
import io.chronik.server.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/// Everything that a release offered still exists. `released/RELEASE/surface.txt` lists its commands, options,
/// metrics, HTTP routes, JSON fields, topic settings and the methods of `chronik-junit`, one per line. The routes use
/// a topic `t` and a group `g`. `openapi.json.zst` has its whole HTTP API.
@Tag("essential")
class SurfaceTest {
    private static final String TOPIC = "t";
    private static final String GROUP = "g";

    private static final Path DIRECTORY = TempDirs.create("chronik-it-surface");
    private static final String HTTP = "127.0.0.1:" + TestPorts.reserve();

    /// Not a shared one: lists are compared by their first entry.
    private static final TestCluster CLUSTER = TestCluster.unstarted(
            DIRECTORY, 1, "chronik.http.listener=" + HTTP, "chronik.sql.nice=0", "group.initial.rebalance.delay.ms=0");

    private static final Node NODE = new LocalNodes(CLUSTER);

    /// Some metrics and fields exist only once there is a record, and a group that has had a member.
    @BeforeAll
    static void startAndUseANode() {
        CLUSTER.start();
        try (var producer = Clients.producer(NODE);
                var consumer = Clients.consumer(NODE, "group.id", GROUP)) {
            Clients.get(producer.send(new ProducerRecord<>(TOPIC, 0, null, "value")));
            consumer.subscribe(List.of(TOPIC));
            Clients.poll(consumer, 1);
            consumer.commitSync();
        }
    }

    @AfterAll
    static void stop() {
        CLUSTER.close();
        TempDirs.delete(DIRECTORY);
    }

    /// The lines of all releases that begin with `kind`, without it.
    private static List<String> offered(String kind) throws IOException {
        return Samples.endingWith("surface.txt").stream()
                .flatMap(name -> lines(Samples.DIRECTORY.resolve(name)).stream())
                .filter(line -> line.startsWith(kind + " "))
                .map(line -> line.substring(kind.length() + 1))
                .distinct()
                .toList();
    }

    private static List<String> lines(Path file) {
        try {
            return Files.readAllLines(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void allCommandsAndOptionsAreTaken() throws IOException {
        CommandLine chronik = Chronik.commandLine();
        assertThat(offered("command")).hasSizeGreaterThan(30).allSatisfy(path -> command(chronik, words(path)));
        assertThat(offered("option")).hasSizeGreaterThan(300).allSatisfy(line -> {
            List<String> words = words(line);
            CommandSpec spec =
                    command(chronik, words.subList(0, words.size() - 1)).getCommandSpec();
            assertThat(names(words.getLast()))
                    .allMatch(
                            name -> spec.optionsMap().containsKey(name)
                                    || spec.negatedOptionsMap().containsKey(name),
                            "is an option");
        });
    }

    private static List<String> words(String line) {
        return Arrays.stream(line.split(" +")).toList();
    }

    /// `path` begins with the program's own name.
    private static CommandLine command(CommandLine chronik, List<String> path) {
        CommandLine at = chronik;
        for (String name : path.subList(1, path.size())) {
            at = requireNonNull(at.getSubcommands().get(name), () -> "there is no command " + path);
        }
        return at;
    }

    /// Several short options may stand together: -hV.
    private static List<String> names(String option) {
        if (option.startsWith("--")) return List.of(option);
        return option.chars()
                .skip(1)
                .mapToObj(letter -> "-" + Character.toString(letter))
                .toList();
    }

    @Test
    void allMetricsAndRoutesAreServedOnceANodeIsUsed() throws IOException {
        // The first SQL route starts a child process, which can take longer than a request may.
        assertThat(offered("route"))
                .isNotEmpty()
                .allSatisfy(route -> Awaitility.await(route)
                        .pollDelay(Duration.ZERO)
                        .ignoreException(UncheckedIOException.class)
                        .until(() -> page(route).statusCode(), status -> status == 200));
        List<String> metrics = new ArrayList<>(offered("metric"));
        assertThat(metrics).hasSizeGreaterThan(90);
        if (!isOnBlockDevice()) metrics.removeIf(metric -> metric.matches("chronik_disk_(bytes|operation).*"));
        try (var connected = Clients.admin(NODE)) {
            Clients.get(connected.describeCluster().clusterId());
            Awaitility.await("all metrics")
                    .untilAsserted(() -> assertThat(types()).containsAll(metrics));
        }
    }

    /// Linux gives overlayfs, tmpfs and ZFS a device with the major number 0, which has no statistics.
    private static boolean isOnBlockDevice() throws IOException {
        return Files.isDirectory(Path.of("/sys/dev/block"))
                && (((Long) Files.getAttribute(DIRECTORY, "unix:dev") >> 8) & 0xfff) != 0;
    }

    @Test
    void allFieldsOfTheRoutesAreThere() throws IOException {
        List<String> fields = offered("field");
        assertThat(fields).hasSizeGreaterThan(100);
        Set<String> routes = fields.stream().map(line -> words(line).getFirst()).collect(Collectors.toSet());
        Awaitility.await("all fields")
                .ignoreException(UncheckedIOException.class)
                .untilAsserted(() ->
                        assertThat(routes.stream().flatMap(SurfaceTest::fields)).containsAll(fields));
    }

    /// ROUTE NAME of each field of the route's JSON, two levels deep.
    private static Stream<String> fields(String route) {
        List<String> names = new ArrayList<>();
        json(route).forEachEntry((name, value) -> {
            names.add(name);
            JsonNode inner = value.isArray() ? value.path(0) : value;
            inner.fieldNames().forEachRemaining(innerName -> names.add(name + "." + innerName));
        });
        return names.stream().map(name -> route + " " + name);
    }

    private static JsonNode json(String route) {
        try {
            return new JsonMapper().readTree(page(route).body());
        } catch (JsonProcessingException e) {
            throw new AssertionError(route, e);
        }
    }

    @Test
    void allTopicSettingsAreThere() throws IOException {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, TOPIC);
        try (var admin = Clients.admin(NODE)) {
            Config all = requireNonNull(
                    Clients.get(admin.describeConfigs(List.of(topic)).all()).get(topic));
            assertThat(all.entries()).extracting(ConfigEntry::name).containsAll(offered("topic setting"));
        }
    }

    /// `NodeReferenceTest` keeps the manual's document equal to the routes of a node.
    @Test
    void theHttpApiHasAllOperationsParametersAndFields() throws IOException {
        JsonMapper json = new JsonMapper();
        Set<String> missing = new TreeSet<>();
        for (String name : Samples.endingWith("openapi.json.zst")) {
            try (var document = Samples.decompress(name)) {
                missing.addAll(OpenApiSurface.of(json.readTree(document)));
            }
        }
        assertThat(missing).hasSizeGreaterThan(1_000);
        JsonNode current = json.readTree(Files.readString(Path.of("../../docs/reference/openapi.json")));
        missing.removeAll(OpenApiSurface.of(current));
        assertThat(missing).isEmpty();
    }

    @Test
    void theJUnitExtensionHasAllItsMethods() throws Exception {
        Class<?> extension = Class.forName("io.chronik.junit.ChronikExtension");
        assertThat(extension).isPublic();
        assertThat(extension.getConstructors()).anyMatch(each -> each.getParameterCount() == 0);
        assertThat(Arrays.stream(extension.getMethods()).map(SurfaceTest::signature))
                .containsAll(offered("junit"));
    }

    private static String signature(Method method) {
        return method.getReturnType().getSimpleName() + " " + method.getName()
                + Arrays.stream(method.getParameterTypes())
                        .map(Class::getSimpleName)
                        .collect(Collectors.joining(", ", "(", ")"));
    }

    /// NAME TYPE of each metric.
    private static Set<String> types() {
        return page("/metrics")
                .body()
                .lines()
                .filter(line -> line.startsWith("# TYPE "))
                .map(line -> line.substring("# TYPE ".length()))
                .collect(Collectors.toSet());
    }

    private static HttpResponse<String> page(String route) {
        return Pages.get(HTTP, route);
    }
}
