package io.chronik.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.it.files.OtherClients;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.Command;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.TempDirs;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;

/// The programs in `examples/` work as `docs/clients.md` says.
@Tag("files")
class ClientExamplesTest {
    private static final Path EXAMPLES =
            Path.of("../..", "examples").toAbsolutePath().normalize();
    private static final String JAVA = "java/example/ProduceAndConsume.java";
    private static final String PYTHON = "python/produce_and_consume.py";
    private static final String JAVASCRIPT = "javascript/produce-and-consume.js";

    private final Path directory = TempDirs.create("chronik-it-examples");

    @AfterEach
    void deleteDirectory() {
        TempDirs.delete(directory);
    }

    @Test
    void eachExampleProducesAndConsumesInPlaintextAndThenWithTlsAndScram() throws Exception {
        Map<String, List<String>> programs = programs();
        try (NodeProcess node =
                        Nodes.quick(NodeProcess.in(directory.resolve("node"))).start();
                ManualPage page = ManualPage.of("clients.md", directory)) {
            // Given
            page.environment("CHRONIK_BOOTSTRAP", node.bootstrap()).run("topic create");
            for (String language : programs.keySet())
                SecurityCommands.chronik("topic create greetings-" + language + " -b " + node.bootstrap())
                        .expectSuccess();
            Map<String, String> environment = new HashMap<>(Map.of("BOOTSTRAP_SERVERS", node.bootstrap()));

            // Then
            assertThatEachReadsItsRecordAt(0, programs, environment);

            // Given a cluster that rejects plaintext
            String password = SecurityCommands.generatedPassword(page.run("security init"));
            page.assertEveryCommandCovered();
            environment.put("CA_FILE", directory + "/chronik-security/authority.pem");
            environment.put("SASL_USERNAME", "ann");
            environment.put("SASL_PASSWORD", password);

            // Then each continues from the offset that it committed
            assertThatEachReadsItsRecordAt(1, programs, environment);
        }
    }

    /// The Go example needs no such check: it is built from its own `go.mod`.
    @Test
    void theExamplesNameTheClientVersionsThatAreTested() throws IOException {
        String tested = Files.readString(OtherClients.SCRIPTS.resolve("python/requirements.txt"));
        String withoutExtras = tested.replaceAll("\\[[^]]*]", "");
        assertThat(withoutExtras).contains(example("python/requirements.txt"));
        String kafkajs = example("javascript/package.json").replaceFirst("(?s).*(\"kafkajs\": \"[^\"]+\").*", "$1");
        assertThat(OtherClients.SCRIPTS.resolve("js/package.json")).content().contains(kafkajs);
    }

    private static String example(String file) throws IOException {
        return Files.readString(EXAMPLES.resolve(file));
    }

    /// The command of each language.
    private Map<String, List<String>> programs() throws IOException {
        for (String client : List.of("python", "go", "js")) OtherClients.install(client);
        // Node.js looks for modules next to the program.
        Path script = Files.copy(EXAMPLES.resolve(JAVASCRIPT), directory.resolve("example.mjs"));
        Files.createSymbolicLink(directory.resolve("node_modules"), OtherClients.CACHE.resolve("js/node_modules"));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        String classPath = jarOf(KafkaProducer.class) + File.pathSeparator + jarOf(Logger.class);
        String python = OtherClients.CACHE.resolve("python/venv/bin/python").toString();
        return Map.of(
                "Java", List.of(java, "-XX:TieredStopAtLevel=1", "-cp", classPath, EXAMPLES + "/" + JAVA),
                "Python", List.of(python, EXAMPLES + "/" + PYTHON),
                "Go", List.of(OtherClients.CACHE.resolve("go/example").toString()),
                "JavaScript", List.of("node", script.toString()));
    }

    private static Path jarOf(Class<?> type) {
        return Path.of(URI.create(
                type.getProtectionDomain().getCodeSource().getLocation().toString()));
    }

    /// Runs the programs at the same time, each on a topic of its own.
    private static void assertThatEachReadsItsRecordAt(
            int offset, Map<String, List<String>> programs, Map<String, String> environment)
            throws InterruptedException, ExecutionException {
        Map<String, Future<Command.Result>> runs = new HashMap<>();
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            programs.forEach((language, command) -> {
                Map<String, String> own = new HashMap<>(environment);
                own.put("TOPIC", "greetings-" + language);
                runs.put(language, threads.submit(() -> Command.run(Deadline.get(), own, "", command)));
            });
        }
        for (var run : runs.entrySet()) {
            assertThat(run.getValue().get().expectSuccess().out())
                    .isEqualTo("offset " + offset + ": hello from " + run.getKey() + "\n");
        }
    }
}
