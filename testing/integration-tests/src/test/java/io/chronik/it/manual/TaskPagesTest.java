package io.chronik.it.manual;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.chronik.harness.Deadline;
import io.chronik.it.node.Cli;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the commands of the pages that need only one node.
@Tag("node")
@SuppressWarnings("NullAway.Init")
class TaskPagesTest {
    private final String postgresPort = "" + Ports.free(1);
    private final Map<String, String> environment = new HashMap<>();

    @TempDir
    private Path directory;

    private NodeProcess node;
    private HttpServer embeddings;

    @BeforeEach
    void startNode() throws IOException {
        embeddings = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        embeddings.createContext("/", exchange -> {
            byte[] body = "{\"data\": [{\"index\": 0, \"embedding\": [0.6, 0.8]}]}".getBytes(UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        embeddings.start();
        node = Nodes.quick(NodeProcess.in(directory.resolve("node")))
                .set("chronik.sql.postgres.listener", "127.0.0.1:" + postgresPort)
                .set(
                        "chronik.search.embedding.url",
                        "http://127.0.0.1:" + embeddings.getAddress().getPort())
                .set("chronik.search.embedding.model", "constant")
                .start();
        environment.put("CHRONIK_BOOTSTRAP", node.bootstrap());
    }

    @AfterEach
    void stopNode() {
        node.close();
        embeddings.stop(0);
    }

    @Test
    void recordsAreLoadedCopiedAndGivenASchema() {
        follow("records.md", _ -> {});
        assertThat(chronik("consume paid -e -o text")).contains("19.99").doesNotContain("zip", "1250");
        assertThat(chronik("consume sales-copy -e -o text")).isEqualTo(chronik("consume sales -e -o text"));

        follow("schema-registry.md", page -> {
            for (String step : List.of("> order.avsc", "register", "--schema", "consume", "> order2.avsc"))
                page.runAsShown(step);
            page.runAsShown("schema check", 1);
            for (String step : List.of("> order3.avsc", "register", "action=log", "action=reject"))
                page.runAsShown(step);
            page.runAsShown("not Avro", 1);
            try (NodeProcess old = NodeProcess.in(directory.resolve("old")).start()) {
                page.replace("old-registry:8081", old.httpAddress()).run("schema import");
                assertThat(page.run("READONLY").out()).contains("READONLY");
            }
            enableAcls();
        });
    }

    @Test
    void theDemoIsFilteredQueriedAndSearched() {
        chronik("demo --once");

        follow("console.md", page -> assertThat(page.run("consume").out()).contains("declined"));
        follow("sql/postgresql.md", page -> {
            page.exempt("chronik start", "OperationPagesTest runs it").environment("PGPORT", postgresPort);
            assertThat(page.run("psql").out()).contains("demo-payments");
        });
        follow("search.md", _ -> {});
        enableAcls();
        follow("sql.md", _ -> {});
        assertThat(directory.resolve("payments.parquet")).isNotEmptyFile();
    }

    @Test
    void aNodeIsSecuredAndManaged() throws IOException {
        follow("security.md", _ -> {});
        environment.put("CHRONIK_COMMAND_CONFIG", directory + "/chronik-security/admin.properties");

        Files.writeString(directory.resolve("billing.password"), "a-long-password");
        Files.writeString(
                directory.resolve("cluster.yaml"),
                Files.readString(Path.of("../../docs/apply.md"))
                        .split("```(yaml)?", -1)[1]
                        .stripIndent());
        follow("apply.md", page -> {
            page.exempt("old.properties", "it runs below, after the others");
        });
        try (NodeProcess other = NodeProcess.in(directory.resolve("other")).start();
                ManualPage page = ManualPage.of("apply.md", directory)) {
            Files.copy(directory.resolve("chronik-security/admin.properties"), directory.resolve("old.properties"));
            Path security = directory.resolve("other-security");
            Cli.run(other, "security", "init", "--directory", security.toString())
                    .expectSuccess();
            Files.copy(security.resolve("admin.properties"), directory.resolve("new.properties"));
            page.run("old.properties");
            assertThat(directory.resolve("passwords")).isNotEmptyDirectory();
        }
        follow("production.md", _ -> {});
        follow("limits.md", _ -> {});
        chronik("topic create customers -c cleanup.policy=compact");
        follow("operations/compaction.md", _ -> {});
        follow("security/acls.md", page -> {
            page.run("acl add ann");
            page.runAsShown("can ann read");
            page.runAsShown("can ann write", 1);
        });
        follow("security/certificates.md", page -> page.replace("/var/lib/chronik", directory + "/admitted"));
    }

    /// Runs `firstSteps`, and then the other commands of the page.
    private void follow(String name, Consumer<ManualPage> firstSteps) {
        try (ManualPage page = ManualPage.of(name, directory)) {
            environment.forEach(page::environment);
            firstSteps.accept(page.replace("127.0.0.1:8080", node.httpAddress()));
            page.runRestAsShown();
        }
    }

    private void enableAcls() {
        chronik("security init --directory " + directory.resolve("chronik-security"));
    }

    private String chronik(String arguments) {
        List<String> command = new ArrayList<>(NodeProcess.chronik());
        command.addAll(List.of(arguments.split(" ", -1)));
        return Command.run(Deadline.get(), environment, "", command)
                .expectSuccess()
                .out();
    }
}
