package io.chronik.net.peer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.HostPort;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.host.names.HostNames;
import io.chronik.net.ClientRequest;
import io.chronik.net.NetworkMeter;
import io.chronik.net.NetworkSettings;
import io.chronik.net.TestPorts;
import io.chronik.net.listener.KafkaListener;
import io.chronik.net.listener.ListenerSecurity;
import io.chronik.net.listener.SocketServer;
import io.chronik.net.listener.TestServer;
import io.chronik.net.peer.PeerConnection.PeerResponse;
import io.chronik.net.peer.PeerConnection.Reason;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.net.tls.OutboundTls;
import io.chronik.net.transport.EventLoops;
import io.chronik.partitions.api.ApiVersionsHandler;
import io.chronik.partitions.api.Apis;
import io.chronik.partitions.api.RequestInterceptor;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.requests.DescribeClusterRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The Netty side of connections to other nodes, on the loopback.
class PeerNetworkTest {
    private final EventLoops loops = EventLoops.start(2);
    private final Map<Integer, HostPort> addresses = new ConcurrentHashMap<>();
    private final List<SocketServer> servers = new ArrayList<>();
    private final CompletableFuture<List<InetAddress>> silence = new CompletableFuture<>();
    private final Set<String> silentNames = ConcurrentHashMap.newKeySet();
    private final NettyPeerNetwork peers = new NettyPeerNetwork(
            1,
            loops,
            loops,
            new HostNames(
                    host -> silentNames.contains(host) ? silence.join() : List.of(InetAddress.getLoopbackAddress())),
            node -> Optional.ofNullable(addresses.get(node)),
            () -> Optional.of("cluster"),
            OutboundTls.NONE,
            LoadAwareClock.realTime());

    @AfterEach
    void close() {
        silence.complete(List.of(InetAddress.getLoopbackAddress()));
        peers.close();
        servers.forEach(server -> server.close(0));
        loops.close();
    }

    private SocketServer serve(int node, java.util.function.Consumer<ClientRequest> handler) throws Exception {
        SocketServer server = new SocketServer(loops, NetworkSettings.defaults(), NetworkMeter.NONE);
        servers.add(server);
        Apis apis = new Apis.Builder(RequestInterceptor.OPEN)
                .add(ApiKeys.DESCRIBE_CLUSTER, handler::accept)
                .build(new ApiVersionsHandler.Identity("cluster", node, () -> 0));
        KafkaListener listener = server.listen(
                "CONTROLLER",
                new InetSocketAddress(InetAddress.getLoopbackAddress(), TestPorts.reserve()),
                ListenerSecurity.NONE,
                TestServer.pipelined(apis));
        addresses.put(node, new HostPort("127.0.0.1", listener.address().getPort()));
        return server;
    }

    private HostPort addressOf(int node) {
        return Optional.ofNullable(addresses.get(node)).orElseThrow();
    }

    private static DescribeClusterRequest.Builder describe() {
        return new DescribeClusterRequest.Builder(new DescribeClusterRequestData());
    }

    private static void answer(ClientRequest request) {
        request.reply(new DescribeClusterResponse(new DescribeClusterResponseData().setClusterId("cluster")));
    }

    private static PeerResponse await(CompletionStage<PeerResponse> answer) {
        return answer.toCompletableFuture().orTimeout(5, TimeUnit.SECONDS).join();
    }

    @Test
    void aRequestIsAnswered() throws Exception {
        serve(2, PeerNetworkTest::answer);
        int port = addressOf(2).port();
        PeerResponse answer = await(peers.to(2, Purpose.CONTROLLER).send(describe(), 2_000));
        assertThat(((DescribeClusterResponse) answer.body()).data().clusterId()).isEqualTo("cluster");
        for (String host : List.of("127.0.0.1", "localhost"))
            await(peers.to(new HostPort(host, port), Purpose.PROBE).send(describe(), 2_000));
    }

    @Test
    void aSilentDnsServerKeepsNoConnectionFromANodeWhoseNameHasResolved() throws Exception {
        // Given
        serve(2, PeerNetworkTest::answer);
        addresses.put(2, new HostPort("alive", addressOf(2).port()));
        addresses.put(3, new HostPort("dead", addressOf(2).port()));
        await(peers.to(2, Purpose.RAFT).send(describe(), 5_000));

        // When
        silentNames.addAll(List.of("alive", "dead"));
        for (Purpose purpose : Purpose.values()) {
            var _ = peers.to(3, purpose).send(describe(), 5_000);
        }

        // Then
        assertThat(await(peers.to(2, Purpose.REPLICA).send(describe(), 5_000)).body())
                .isInstanceOf(DescribeClusterResponse.class);
    }

    @Test
    void purposesDoNotWaitForEachOther() throws Exception {
        LinkedBlockingQueue<ClientRequest> held = new LinkedBlockingQueue<>();
        serve(2, held::add);
        CompletionStage<PeerResponse> slow = peers.to(2, Purpose.REPLICA).send(describe(), 5_000);
        ClientRequest first = held.take();
        // When
        CompletionStage<PeerResponse> heartbeat =
                peers.to(2, Purpose.CONTROLLER).send(describe(), 5_000);
        answer(held.take());
        // Then
        await(heartbeat);
        assertThat(slow.toCompletableFuture()).isNotDone();
        answer(first);
        await(slow);
    }

    @Test
    void whoIsGoneIsToldFromWhoIsSilent() throws Exception {
        LinkedBlockingQueue<Reason> reasons = new LinkedBlockingQueue<>();
        LinkedBlockingQueue<ClientRequest> held = new LinkedBlockingQueue<>();
        SocketServer server = serve(2, held::add);
        PeerConnection connection = peers.to(2, Purpose.RAFT);
        connection.onClosed(reasons::add);
        // When it does not answer
        CompletionStage<PeerResponse> silent = connection.send(describe(), 100);
        assertThatThrownBy(() -> await(silent)).hasCauseInstanceOf(TimeoutException.class);
        assertThat(reasons.take()).isEqualTo(Reason.TIMED_OUT);
        // When it closes, then is gone
        CompletionStage<PeerResponse> lost = connection.send(describe(), 5_000);
        held.take();
        held.take();
        server.close(0);
        assertThatThrownBy(() -> await(lost)).hasCauseInstanceOf(DisconnectException.class);
        assertThat(reasons.take()).isEqualTo(Reason.CLOSED_BY_PEER);
        CompletionStage<PeerResponse> refused = connection.send(describe(), 5_000);
        assertThatThrownBy(() -> await(refused)).hasCauseInstanceOf(DisconnectException.class);
        assertThat(reasons.take()).isEqualTo(Reason.REFUSED);
    }

    @Test
    void itFollowsTheNodeToANewAddress() throws Exception {
        SocketServer before = serve(2, PeerNetworkTest::answer);
        PeerConnection connection = peers.to(2, Purpose.CONTROLLER);
        await(connection.send(describe(), 2_000));
        before.close(0);
        serve(2, PeerNetworkTest::answer);
        // When, then: the first may still find the old connection.
        await(connection.send(describe(), 2_000).exceptionallyCompose(_ -> connection.send(describe(), 2_000)));
    }

    @Test
    void aNodeThatIsAnotherOneIsNotAsked() throws Exception {
        LinkedBlockingQueue<ClientRequest> asked = new LinkedBlockingQueue<>();
        serve(3, asked::add);
        addresses.put(2, addressOf(3));
        assertThatThrownBy(() -> await(peers.to(2, Purpose.CONTROLLER).send(describe(), 2_000)))
                .hasCauseInstanceOf(DisconnectException.class);
        assertThat(asked).isEmpty();
    }

    @Test
    void whatThePeerDoesNotServeIsNotSent() throws Exception {
        serve(2, PeerNetworkTest::answer);
        CompletionStage<PeerResponse> refused =
                peers.to(2, Purpose.CONTROLLER).send(MetadataRequest.Builder.allTopics(), 2_000);
        assertThatThrownBy(() -> await(refused))
                .isInstanceOf(CompletionException.class)
                .hasCauseInstanceOf(UnsupportedVersionException.class);
    }

    @Test
    void anUnknownNodeAndAClosedNetworkFailAtOnce() throws Exception {
        LinkedBlockingQueue<Reason> reasons = new LinkedBlockingQueue<>();
        PeerConnection unknown = peers.to(9, Purpose.CONTROLLER);
        unknown.onClosed(reasons::add);
        assertThatThrownBy(() -> await(unknown.send(describe(), 2_000))).hasCauseInstanceOf(DisconnectException.class);
        assertThat(reasons.take()).isEqualTo(Reason.UNREACHABLE);
        peers.close();
        assertThatThrownBy(() -> await(peers.to(2, Purpose.RAFT).send(describe(), 2_000)))
                .hasCauseInstanceOf(DisconnectException.class);
    }
}
