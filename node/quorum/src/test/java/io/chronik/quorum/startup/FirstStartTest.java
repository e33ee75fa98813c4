package io.chronik.quorum.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.HostPort;
import io.chronik.host.startup.StartFailure;
import io.chronik.net.TestPorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class FirstStartTest {
    private static FirstStart afterGreeting(String greeting) throws IOException {
        int port = TestPorts.reserve();
        FirstStart start = FirstStart.listeningAt(new HostPort("127.0.0.1", port));
        try (Socket peer = new Socket(InetAddress.ofLiteral("127.0.0.1"), port)) {
            peer.getOutputStream().write(greeting.getBytes(StandardCharsets.ISO_8859_1));
            start.endListening();
        }
        return start;
    }

    @Test
    void aProbeOrANodeThatWantsToJoinIsNoCall() throws IOException {
        assertThat(afterGreeting("").awaitCall(new CompletableFuture<>(), false))
                .isEmpty();
        assertThat(afterGreeting("chronik-node-2").awaitCall(new CompletableFuture<>(), false))
                .isEmpty();
    }

    @Test
    @Tag("slow")
    void aNodeWithoutACertificateDoesNotBootstrapWhereOthersConnectWithTls() throws IOException {
        FirstStart start = afterGreeting("\026\003\001");

        assertThatThrownBy(() -> start.awaitCall(new CompletableFuture<>(), false))
                .isInstanceOf(StartFailure.class)
                .hasMessageContaining("security admit");
    }
}
