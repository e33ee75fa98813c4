package io.chronik.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

@Tag("slow")
class BenchTest {
    private final StringWriter errors = new StringWriter();

    private int exitCode(String... arguments) {
        CommandLine command = Bench.commandLine();
        command.setErr(new PrintWriter(errors, true));
        command.setOut(new PrintWriter(new StringWriter(), true));
        return command.execute(arguments);
    }

    @Test
    void aCaseThatDoesNotExistIsAnError() {
        assertThat(exitCode("compare", "--case", "no-such")).isEqualTo(2);
        assertThat(errors.toString()).contains("no case is named no-such");
    }

    @Test
    void aBrokerThatDoesNotExistIsAnError() {
        assertThat(exitCode("compare", "--only", "redpanda")).isEqualTo(2);
        assertThat(errors.toString()).contains("redpanda");
    }

    @Test
    void runSaysThatNobodyAnswers() throws IOException {
        try (Socket taken = new Socket()) { // Nobody listens there.
            taken.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String address = "127.0.0.1:" + taken.getLocalPort();
            assertThat(exitCode("run", "--bootstrap", address, "--case", "sync-1-on-1"))
                    .isEqualTo(1);
            assertThat(errors.toString()).contains("no Kafka broker answers at " + address);
        }
    }

    @Test
    void runWantsAnAddress() {
        assertThat(exitCode("run", "--bootstrap", "somewhere")).isEqualTo(2);
        assertThat(errors.toString()).contains("HOST:PORT");
    }

    @Test
    void quickHasOnlyWhatOneNodeShows() {
        assertThat(exitCode("quick", "--case", "cluster-*")).isEqualTo(2);
        assertThat(errors.toString()).contains("no case is named cluster-*; there are app-");
    }

    @Test
    void guardRejectsBadOptionsBeforeItUnpacksAnything() {
        assertThat(exitCode("guard", "missing.tar.gz", "--faults", "0")).isEqualTo(2);
        assertThat(errors.toString()).contains("must be more than 0");
    }

    @Test
    void aRunCannotBeShortenedToNothing() {
        assertThat(exitCode("compare", "--app-seconds", "0")).isEqualTo(2);
        assertThat(errors.toString()).contains("must be more than 0");
    }

    @Test
    void runCannotStartBrokers() {
        assertThat(exitCode("run", "--bootstrap", "127.0.0.1:1", "--case", "start-stop"))
                .isEqualTo(2);
        assertThat(errors.toString()).contains("only ./chronik bench compare");
    }
}
