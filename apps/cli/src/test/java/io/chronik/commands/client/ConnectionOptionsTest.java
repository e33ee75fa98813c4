package io.chronik.commands.client;

import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.net.transport.ReservedPort;
import io.chronik.protocol.Failure;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParameterException;

/// Which cluster a command connects to. A mistake here could delete a topic in the wrong cluster.
class ConnectionOptionsTest {
    private static final Map<String, String> ENVIRONMENT = Map.of("CHRONIK_BOOTSTRAP", "variable:1");

    @Command
    private static final class Program {
        @Mixin
        private final ConnectionOptions connection = new ConnectionOptions();
    }

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"", "\ufeff", "\ufeff\n\u200b\ufeff"})
    void theFirstLineOfTheFileIsReadWhateverPrecedesIt(String start) throws IOException {
        String text = start + "bootstrap.servers=file:1\r\nclient.id=x\r\n";
        assertThat(bootstrap("--command-config", file(text.getBytes(UTF_8)))).isEqualTo("file:1");
        assertThat(bootstrap("--command-config", file(text.getBytes(UTF_16LE)))).isEqualTo("file:1");
    }

    @Test
    void theCommandLineWinsOverTheFileAndThatOverTheVariable() throws IOException {
        String file = file("bootstrap.servers=file:1\n".getBytes(UTF_8));
        assertThat(bootstrap()).isEqualTo("variable:1");
        assertThat(bootstrap("--command-config", file)).isEqualTo("file:1");
        assertThat(bootstrap("--command-config", file, "-b", "flag:1")).isEqualTo("flag:1");
        assertThat(bootstrap("--command-config", file, "-X", "bootstrap.servers=x:1"))
                .isEqualTo("x:1");
        assertThat(connection()
                        .bootstrap(connection().given(Map.of()), Map.of())
                        .text())
                .isEqualTo("127.0.0.1:9092");
    }

    @Test
    void theVariableNamesAFileWhenTheCommandLineNamesNone() throws IOException {
        // Given
        String file = file("bootstrap.servers=file:1\nclient.id=x\n".getBytes(UTF_8));
        Map<String, String> both = Map.of("CHRONIK_BOOTSTRAP", "variable:1", "CHRONIK_COMMAND_CONFIG", file);
        Map<String, String> alone = Map.of("CHRONIK_COMMAND_CONFIG", file);
        Path other = Files.writeString(directory.resolve("other"), "client.id=y\n");

        // Then
        assertThat(connection().given(both).values()).containsEntry("client.id", "x");
        assertThat(connection("--command-config", other.toString()).given(both).values())
                .containsOnly(Map.entry("client.id", "y"));
        assertThat(bootstrapIn(alone)).isEqualTo("file:1");
        assertThat(bootstrapIn(both)).isEqualTo("variable:1");
        assertThat(bootstrapIn(alone, "-b", "flag:1")).isEqualTo("flag:1");
    }

    private static String bootstrapIn(Map<String, String> environment, String... args) {
        ConnectionOptions connection = connection(args);
        return connection.bootstrap(connection.given(environment), environment).text();
    }

    /// Kafka clients ignore unknown names, so the default address would be used instead.
    @ParameterizedTest
    @ValueSource(strings = {"bootstrap.server", "bootstrap_servers", "Bootstrap.Servers", "boostrap.servers"})
    void aMisspelledBootstrapPropertyIsAFailure(String name) throws IOException {
        String file = file(("client.id=x\n" + name + "=a:1\n").getBytes(UTF_8));
        assertThatThrownBy(() -> bootstrap("--command-config", file))
                .isInstanceOf(Failure.class)
                .hasMessage(file + ", line 2: " + name + " is not a Kafka client property; use bootstrap.servers");
        assertThatThrownBy(() -> bootstrap("-X", name + "=a:1")).isInstanceOf(ParameterException.class);
    }

    @Test
    void anInvalidValueIsReportedWithItsLine() throws IOException {
        String file = file("client.id=x\nrequest.timeout.ms=5s\nsecurity.protocol=TLS\n".getBytes(UTF_8));
        assertThatThrownBy(() -> bootstrap("--command-config", file))
                .isInstanceOf(Failure.class)
                .hasMessageContaining(file + ", line 2: Invalid value 5s for configuration request.timeout.ms")
                .hasMessageContaining(file + ", line 3: Invalid value TLS for configuration security.protocol");
    }

    @Test
    void propertiesOfPlugInsStay() {
        assertThat(connection("-X", "schema.registry.url=http://a")
                        .given(Map.of())
                        .values())
                .containsEntry("schema.registry.url", "http://a");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        a             | -b a: a has no port; use a:9092
        a:1 b:2       | -b a:1 b:2: separate the addresses with commas: a:1,b:2
        a:1,b         | -b a:1,b: b has no port; use b:9092
        a:x           | -b a:x: a:x is not HOST:PORT, for example localhost:9092
        a:99999       | -b a:99999: port 99999 is not between 1 and 65535
        ','           | -b is empty; use HOST:PORT, for example localhost:9092
        """)
    void anInvalidAddressIsExplained(String text, String message) {
        assertThatThrownBy(() -> connection("-b", text).clientProperties())
                .isInstanceOf(ParameterException.class)
                .hasMessage(message);
    }

    @Test
    void addressesMayHaveBlanksASchemeAndACommaTooMany() {
        assertThat(new BootstrapServers("-b", " a:1 , PLAINTEXT://b:2,[::1]:3,").addresses())
                .isEqualTo(List.of("a:1", "PLAINTEXT://b:2", "[::1]:3"));
    }

    @Test
    void oneNodeThatListensIsEnoughAndOthersAreNamed() throws IOException {
        try (ReservedPort notListening = ReservedPort.onLoopback();
                ServerSocket node = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String refusing = "127.0.0.1:" + notListening.handOver().getPort();
            String both = refusing + ", 127.0.0.1:" + node.getLocalPort();
            assertThat(connection("-b", both).clientProperties())
                    .containsEntry("bootstrap.servers", both.replace(" ", ""));
            assertThatThrownBy(() -> connection("-b", refusing).clientProperties())
                    .isInstanceOf(Failure.class)
                    .hasMessageStartingWith("cannot connect to " + refusing + ": connection refused; start a node");
        }
    }

    @Test
    void aFileThatCannotBeReadIsNamedWithTheCause() {
        assertThatThrownBy(() -> bootstrap("--command-config", directory.toString()))
                .hasMessage("cannot read " + directory + ": it is a directory, not a file");
        assertThatThrownBy(() -> bootstrap("--command-config", directory + "/none"))
                .hasMessage("cannot read " + directory + "/none: there is no such file");
    }

    private String file(byte[] content) throws IOException {
        return Files.write(directory.resolve("client.properties"), content).toString();
    }

    private static String bootstrap(String... args) {
        return bootstrapIn(ENVIRONMENT, args);
    }

    private static ConnectionOptions connection(String... args) {
        Program program = new Program();
        new CommandLine(program).parseArgs(args);
        return program.connection;
    }
}
