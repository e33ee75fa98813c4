package io.chronik.net.peer;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.chronik.host.config.HostPort;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.host.names.HostNames;
import io.chronik.net.ConnectionAuthenticator;
import io.chronik.net.NetworkMeter;
import io.chronik.net.NetworkSettings;
import io.chronik.net.listener.ListenerSecurity;
import io.chronik.net.listener.SocketServer;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.net.tls.Encryption;
import io.chronik.net.tls.Encryption.Mode;
import io.chronik.net.transport.EventLoops;
import io.chronik.partitions.api.ApiVersionsHandler;
import io.chronik.partitions.api.Apis;
import io.chronik.partitions.api.RequestInterceptor;
import io.chronik.tls.InterNodeTls;
import io.chronik.tls.KeyMaterial;
import io.chronik.tls.TestCa;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Nodes know each other by their certificates.
@Tag("slow")
class EncryptedPeersTest {
    private final EventLoops loops = EventLoops.start(2);
    private final SocketServer server = new SocketServer(loops, NetworkSettings.defaults(), NetworkMeter.NONE);
    private final InterNodeTls here = new InterNodeTls();
    private final InterNodeTls there = new InterNodeTls();
    private final NettyPeerNetwork peers = new NettyPeerNetwork(
            1, loops, loops, HostNames.SYSTEM, _ -> Optional.empty(), Optional::empty, here, LoadAwareClock.realTime());
    private final BlockingQueue<SecurityProtocol> protocols = new LinkedBlockingQueue<>();
    private final ListAppender<ILoggingEvent> lines = new ListAppender<>();
    private final Logger log = (Logger) org.slf4j.LoggerFactory.getLogger("io.chronik.net");
    private final TestCa authority = new TestCa();

    EncryptedPeersTest() throws Exception {}

    @BeforeEach
    void record() {
        lines.start();
        log.addAppender(lines);
    }

    @AfterEach
    void close() {
        log.detachAppender(lines);
        peers.close();
        server.close(0);
        loops.close();
    }

    private HostPort serve(Encryption encryption) throws Exception {
        Apis apis = new Apis.Builder(RequestInterceptor.OPEN)
                .forNodes()
                .add(ApiKeys.DESCRIBE_CLUSTER, request -> {
                    protocols.add(request.connection().protocol());
                    request.reply(new DescribeClusterResponse(new DescribeClusterResponseData()));
                })
                .build(new ApiVersionsHandler.Identity("", 2, () -> 0));
        var listener = server.listen(
                "CONTROLLER",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
                new ListenerSecurity(SecurityProtocol.PLAINTEXT, encryption, ConnectionAuthenticator.NONE),
                apis);
        return new HostPort("127.0.0.1", listener.address().getPort());
    }

    private boolean isAnswered(HostPort address) {
        try {
            var request = new DescribeClusterRequest.Builder(new DescribeClusterRequestData());
            peers.to(address, Purpose.PROBE)
                    .send(request, 2_000)
                    .toCompletableFuture()
                    .join();
            return true;
        } catch (CompletionException refused) {
            return false;
        }
    }

    private List<String> reasons() {
        return List.copyOf(lines.list).stream()
                .filter(line -> line.getKeyValuePairs() != null)
                .map(line -> line.getKeyValuePairs().toString())
                .toList();
    }

    private void assertRefused(KeyMaterial mine, String reason) throws Exception {
        here.use(mine, Mode.REQUIRED, true);
        there.use(authority.node("one", 2), Mode.REQUIRED, true);
        HostPort address = serve(there);
        // Refusals of other tests may have used up the lines of this second.
        Awaitility.await().untilAsserted(() -> {
            assertThat(isAnswered(address)).isFalse();
            assertThat(reasons()).anySatisfy(line -> assertThat(line).contains(reason, "127.0.0.1"));
        });
        assertThat(protocols).isEmpty();
    }

    @Test
    void nodesOfOneClusterTalk() throws Exception {
        here.use(authority.node("one", 1), Mode.REQUIRED, true);
        there.use(authority.node("one", 2), Mode.REQUIRED, true);
        assertThat(isAnswered(serve(there))).isTrue();
        assertThat(protocols).containsExactly(SecurityProtocol.SSL);
    }

    @Test
    void aNodeOfAnotherClusterIsRefusedThoughItsAuthorityIsKnown() throws Exception {
        assertRefused(authority.node("two", 1), "the certificate belongs to a node of another cluster");
    }

    @Test
    void aClientsCertificateDoesNotMakeANode() throws Exception {
        var client = authority.issue("CN=node-1");
        KeyMaterial keys = new KeyMaterial(
                client.keys().getPrivate(), List.of(client.certificate()), List.of(authority.certificate()));
        assertRefused(keys, "the certificate is not a node certificate");
    }

    @Test
    void aNodeOfAnUnknownAuthorityIsRefused() throws Exception {
        assertRefused(new TestCa().node("one", 1), "the certificate is not signed by a trusted CA");
    }

    @Test
    void whileBothWaysMayBeTakenEachIsTried() throws Exception {
        here.use(authority.node("one", 1), Mode.ACCEPTED, true);
        HostPort plain = serve(Encryption.NONE);
        there.use(authority.node("one", 2), Mode.REQUIRED, true);
        HostPort encrypted = serve(there);
        Awaitility.await().until(() -> isAnswered(plain));
        Awaitility.await().until(() -> isAnswered(encrypted));
        assertThat(protocols).containsExactly(SecurityProtocol.PLAINTEXT, SecurityProtocol.SSL);
    }
}
