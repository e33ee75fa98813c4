package io.chronik.quorum.startup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.lane.VirtualTime;
import io.chronik.net.transport.EventLoops;
import io.chronik.net.transport.ReservedPort;
import io.netty.buffer.Unpooled;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ClientPortsTest {
    private static final String LISTENER = "PLAINTEXT";
    private static final byte GREETING = 7;

    private final VirtualTime time = new VirtualTime();
    private final EventLoops loops = EventLoops.start(1);
    private final ReservedPort reserved = ReservedPort.onLoopback();
    private final ClientPorts ports = new ClientPorts(loops, Map.of(LISTENER, reserved));

    @AfterEach
    void stop() {
        loops.close();
        reserved.close();
    }

    @Test
    void aClientThatConnectedEarlyIsServedOnThatConnection() throws Exception {
        ports.bindEarly(time.lane());
        try (Socket client = connect()) {
            serve();

            assertThat(client.getInputStream().read()).isEqualTo(GREETING);
        }
    }

    @Test
    void aPortThatWasTakenInTimeStaysOpen() throws Exception {
        // Given
        ports.bindEarly(time.lane());
        serve();

        // When
        time.advance(ClientPorts.MAX_EARLY_MS);

        // Then
        try (Socket client = connect()) {
            assertThat(client.getInputStream().read()).isEqualTo(GREETING);
        }
    }

    @Test
    void aSlowStartResetsTheWaitingClientsAndBindsAgainWhenItServes() throws Exception {
        ports.bindEarly(time.lane());
        try (Socket waiting = connect()) {
            time.advance(ClientPorts.MAX_EARLY_MS);

            assertThatThrownBy(() -> waiting.getInputStream().read()).isInstanceOf(SocketException.class);
        }
        serve();
        try (Socket client = connect()) {
            assertThat(client.getInputStream().read()).isEqualTo(GREETING);
        }
    }

    private void serve() throws Exception {
        ports.take(LISTENER).accept(channel -> {
            var _ = channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[] {GREETING}));
        });
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), reserved.port());
        socket.setSoTimeout(30_000);
        return socket;
    }
}
