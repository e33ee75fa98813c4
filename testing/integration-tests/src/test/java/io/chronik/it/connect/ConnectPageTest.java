package io.chronik.it.connect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.it.files.OtherClients;
import io.chronik.it.manual.ManualPage;
import io.chronik.it.node.NodeProcess;
import io.chronik.it.node.Nodes;
import io.chronik.it.node.Ports;
import io.chronik.it.node.Service;
import io.chronik.it.security.SecurityCommands;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Follows `docs/connect.md` with its own files.
@Tag("ecosystem")
class ConnectPageTest {
    @Test
    void aFileIsCopiedBeforeAndAfterTheClusterIsSecured(@TempDir Path directory) throws IOException {
        OtherClients.install("connect");
        String classPath = OtherClients.classPath("connect").strip();
        String plugin = Stream.of(classPath.split(File.pathSeparator))
                .filter(jar -> jar.contains("connect-file"))
                .findFirst()
                .orElseThrow();
        try (NodeProcess node =
                        Nodes.quick(NodeProcess.in(directory.resolve("node"))).start();
                ManualPage page = ManualPage.of("connect.md", directory);
                ManualPage security = ManualPage.of("security.md", directory)) {
            // Given
            page.environment("CHRONIK_BOOTSTRAP", node.bootstrap())
                    .replace("127.0.0.1:9092", node.bootstrap())
                    .replace("8083", String.valueOf(Ports.free(1)))
                    .replace("/opt/kafka/libs/connect-file-4.4.0.jar", plugin)
                    .replace("/opt/kafka/bin/", "")
                    .program(
                            "connect-distributed.sh",
                            Service.javaScript(classPath, "org.apache.kafka.connect.cli.ConnectDistributed"));
            Files.writeString(directory.resolve("worker.properties"), page.block("group.id="));

            // When
            Service worker = page.start("connect-distributed.sh");
            await().untilAsserted(() -> assertThat(worker.output()).contains("Finished starting connectors and tasks"));
            page.run("connectors/file-in");

            // Then
            page.runAsShown("consume lines");

            // When
            worker.stop();
            security.environment("CHRONIK_BOOTSTRAP", node.bootstrap()).run("security init");
            String password = SecurityCommands.generatedPassword(page.run("user set"));
            security.run("security finish");
            Files.writeString(
                    directory.resolve("login.properties"),
                    page.block("SASL_SSL").replace("PASSWORD", password));
            page.run("for prefix");
            Files.writeString(directory.resolve("in.txt"), "three\n", StandardOpenOption.APPEND);
            worker.start();

            // Then
            page.environment("CHRONIK_COMMAND_CONFIG", "chronik-security/admin.properties")
                    .replace("-n 2", "-n 3");
            assertThat(page.run("consume lines").out()).isEqualTo("one\ntwo\nthree\n");
            page.assertEveryCommandCovered();
        }
    }
}
