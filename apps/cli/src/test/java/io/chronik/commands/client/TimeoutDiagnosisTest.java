package io.chronik.commands.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.cli.Chronik;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class TimeoutDiagnosisTest {
    @Test
    void aListenerThatNeverRespondsIsNamed() throws IOException {
        // Given: connections wait in the queue of a socket that nobody accepts from
        try (ServerSocket silent = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + silent.getLocalPort();
            StringWriter err = new StringWriter();

            // When
            int exitCode = Chronik.commandLine("topic")
                    .setErr(new PrintWriter(err))
                    .execute("topic", "list", "-b", address, "--timeout", "1");

            // Then
            assertThat(exitCode).isEqualTo(1);
            assertThat(err.toString().lines())
                    .singleElement()
                    .asString()
                    .startsWith("chronik: " + address + " accepts");
        }
    }
}
