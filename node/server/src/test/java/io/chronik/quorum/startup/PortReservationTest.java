package io.chronik.quorum.startup;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.api.Lifecycle;
import io.chronik.host.config.NodeConfig;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.host.startup.StartFailure;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.net.transport.EventLoops;
import io.chronik.net.transport.ReservedPort;
import java.io.IOException;
import java.net.BindException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@EnabledOnOs(OS.LINUX)
class PortReservationTest {
    private static final InetAddress LOOPBACK = InetAddress.ofLiteral("127.0.0.1");

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void thePortChosenForZeroIsReservedUntilItsListenerBindsIt(boolean preferEpoll) throws IOException {
        try (Lifecycle lifecycle = new Lifecycle();
                EventLoops loops = preferEpoll ? EventLoops.start(1) : EventLoops.start(1, false)) {
            // Given
            Map<String, ReservedPort> ports = StartChecks.reservePorts(config(0), lifecycle::onStop);
            int port = requireNonNull(ports.get("PLAINTEXT")).port();
            assertThatThrownBy(() -> bindExclusively(port)).isInstanceOf(BindException.class);
            assertThatThrownBy(() -> new Socket(LOOPBACK, port).close()).isInstanceOf(ConnectException.class);

            // When
            new ClientPorts(loops, ports).take("PLAINTEXT");

            // Then
            try (Socket client = new Socket(LOOPBACK, port)) {
                assertThat(client.isConnected()).isTrue();
            }
        }
    }

    @Test
    void aFailedCheckLeavesTheReservationWithTheCallerToRelease() throws IOException {
        List<ReservedPort> opened = new ArrayList<>();
        try (ServerSocket taken = new ServerSocket(0, 1, LOOPBACK)) {
            assertThatThrownBy(() -> StartChecks.reservePorts(config(taken.getLocalPort()), opened::add))
                    .isInstanceOf(StartFailure.class)
                    .hasMessageStartingWith("the internal listener cannot listen on");
            assertThat(opened).hasSize(1);
        } finally {
            opened.forEach(ReservedPort::close);
        }
    }

    /// Fails for the same ports that the kernel skips when it chooses one.
    private static void bindExclusively(int port) throws IOException {
        try (Socket socket = new Socket()) {
            socket.setReuseAddress(false);
            socket.bind(new InetSocketAddress(LOOPBACK, port));
        }
    }

    private static NodeConfig config(int internalPort) {
        List<String> settings = List.of(
                "listeners=PLAINTEXT://127.0.0.1:0",
                "chronik.internal.listener=127.0.0.1:" + internalPort,
                "chronik.http.listener=off");
        return new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), settings, StartFlags.NONE);
    }
}
