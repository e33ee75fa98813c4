package io.chronik.http.protocol;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.harness.Deadline;
import io.chronik.net.NetworkMeter;
import io.chronik.net.tls.Encryption;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class OpenConnectionsTest implements HttpPort.Handler {
    private static final int REQUESTS = 2;
    private static final int CONNECTIONS = 2 * (REQUESTS + OpenConnections.RESERVED);
    private static final long NEVER_MS = 3_600_000;

    private final List<Socket> clients = new ArrayList<>();
    private HttpPort port;

    @Override
    public Response respond(Request request) {
        return Response.compressible("text/plain", out -> {
            while (request.query().equals("endless")) out.write(new byte[1 << 16]);
        });
    }

    @Override
    public RequestKind kindOf(String path) {
        return RequestKind.valueOf(path.substring(1));
    }

    @BeforeEach
    void open() throws IOException {
        port = HttpPort.open(
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new HttpPort.Limits(REQUESTS, NEVER_MS, NEVER_MS, NEVER_MS),
                Encryption.NONE,
                NetworkMeter.NONE,
                this);
    }

    @AfterEach
    void close() throws IOException {
        for (Socket client : clients) client.close();
        port.close();
    }

    @Test
    void probesAndMetricsAreServedBeyondEveryLimitOfOtherClients() throws IOException {
        for (int i = 0; i < REQUESTS; i++) assertThat(status("/OTHER?endless")).isEqualTo("200");
        Socket silent = connect();
        for (int i = 0; i < CONNECTIONS; i++) assertThat(status("/OTHER")).isEqualTo("503");

        assertThat(status("/PROBE")).isEqualTo("200");
        assertThat(status("/MONITORING")).isEqualTo("200");
        assertThat(silent.getInputStream().read()).isEqualTo(-1);
    }

    @Test
    void stalledScrapesAndProbesFailNoProbe() throws IOException {
        for (int i = 0; i < OpenConnections.RESERVED; i++) {
            assertThat(status("/MONITORING?endless")).isEqualTo("200");
            assertThat(status("/PROBE?endless")).isEqualTo("200");
        }

        assertThat(status("/MONITORING")).isEqualTo("503");
        assertThat(status("/PROBE")).isEqualTo("200");
    }

    @Test
    void clientsThatNeverDisconnectAreAllServed() throws IOException {
        for (int i = 0; i < REQUESTS; i++) connect();

        for (int i = 0; i < 2 * CONNECTIONS; i++) {
            assertThat(status("/OTHER")).isEqualTo("200");
            assertThat(clients.getLast().getInputStream().readAllBytes())
                    .asString(US_ASCII)
                    .containsIgnoringCase("Connection: close");
        }
        assertThat(status(clients.getFirst(), "/OTHER")).isEqualTo("200");
    }

    @Test
    void theLimitGrowsWithTheHeapAndTheOpenFiles() {
        assertThat(HttpPort.Limits.of(256 << 20, 100_000).requests()).isEqualTo(200);
        assertThat(HttpPort.Limits.of(2L << 30, 100_000).requests()).isEqualTo(1_024);
        assertThat(HttpPort.Limits.of(2L << 30, 8_000).requests()).isEqualTo(500);
    }

    @Test
    void oneAddressGetsNearlyAllRequestsAndLeavesSomeToOthers() {
        OpenConnections connections = new OpenConnections(200);

        assertThat(admitAll(connections, "127.0.0.1")).hasSize(188);
        List<Channel> second = admitAll(connections, "127.0.0.2");
        second.forEach(connections::onClosed);

        assertThat(admitAll(connections, "127.0.0.2")).hasSize(6).hasSameSizeAs(second);
        assertThat(admitAll(connections, "127.0.0.3")).hasSize(3);
    }

    private static List<Channel> admitAll(OpenConnections connections, String address) {
        List<Channel> admitted = new ArrayList<>();
        assertThatThrownBy(() -> {
                    while (admitted.size() < 1_000) {
                        Channel connection = new EmbeddedChannel();
                        connections.admit(connection, InetAddress.ofLiteral(address), RequestKind.OTHER);
                        admitted.add(connection);
                    }
                })
                .hasMessageContaining("for other addresses");
        return admitted;
    }

    private Socket connect() throws IOException {
        Socket client = new Socket(port.address().getAddress(), port.address().getPort());
        clients.add(client);
        client.setSoTimeout(Math.toIntExact(Deadline.ms()));
        return client;
    }

    private String status(String target) throws IOException {
        return status(connect(), target);
    }

    private static String status(Socket client, String target) throws IOException {
        client.getOutputStream().write(("GET " + target + " HTTP/1.1\r\nHost: x\r\n\r\n").getBytes(US_ASCII));
        return new String(client.getInputStream().readNBytes(12), US_ASCII).replace("HTTP/1.1 ", "");
    }
}
