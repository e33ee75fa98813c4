package io.chronik.partitions.api.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.nodes.NodeLifecycle;
import io.chronik.net.RecordedConnection;
import io.chronik.net.RecordedRequest;
import io.chronik.net.peer.PeerConnection.Reason;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.net.peer.ScriptedPeers;
import io.chronik.partitions.api.AdvertisedAddress;
import io.chronik.quorum.controller.InMemoryMetadata;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.MetadataResponseData.MetadataResponseBroker;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.MetadataRequest;
import org.apache.kafka.common.requests.MetadataResponse;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LibrdkafkaMetadataHandlerTest {
    private static final int SELF = InMemoryMetadata.NODE_ID;
    private static final int LEADER = 2;
    private static final int THIRD = 3;
    private static final long EPOCH = 5;
    private static final Uuid ORDERS = new Uuid(1, 1);

    private final VirtualTime time = new VirtualTime();
    private final ScriptedPeers peers = new ScriptedPeers(time.lane());
    private final ScriptedPeers.Peer leader = peers.to(LEADER, Purpose.LEADER_CHECKS);
    private final InMemoryMetadata metadata = new InMemoryMetadata();
    private int builtOnEventLoops;
    private final LibrdkafkaMetadataHandler handler = new LibrdkafkaMetadataHandler(
            metadata,
            new MetadataHandler(
                    metadata,
                    (id, _) -> Optional.of(new AdvertisedAddress.Endpoint("node", id)),
                    new AutoTopicCreator(metadata, false)),
            new LibrdkafkaMetadataHandler.Environment(SELF, peers, time.lane(), this::onEventLoop));

    @BeforeEach
    void createCluster() {
        addNode(LEADER, EPOCH);
        addNode(THIRD, EPOCH);
        addTopic("orders", ORDERS, LEADER);
        addTopic("local", new Uuid(2, 2), SELF);
        addTopic("elsewhere", new Uuid(3, 3), THIRD);
    }

    @ParameterizedTest
    @ValueSource(strings = {"librdkafka", "confluent-kafka-python", "rust-rdkafka"})
    void theResponseWaitsUntilADeadLeaderIsReplaced(String software) {
        // Given
        RecordedRequest request = ask(software, topics("orders"));
        leader.breakOff(Reason.REFUSED);
        time.advance(300);

        // When
        failOver();

        // Then
        assertThat(leaderIn(request)).isEqualTo(SELF);
    }

    @Test
    void theResponseIsSentOnceEveryLeaderHasResponded() {
        RecordedRequest request = ask("orders", "elsewhere");

        respond(leader);
        assertThat(request.waits()).isTrue();

        respond(peers.to(THIRD, Purpose.LEADER_CHECKS));
        assertThat(leaderIn(request)).isEqualTo(LEADER);
        assertThat(leader.released).isOne();
    }

    @Test
    void requestsThatArriveDuringACheckShareTheNextOne() {
        RecordedRequest first = ask("orders");
        List<RecordedRequest> later = List.of(ask("orders"), ask("orders"));

        respond(leader);
        assertThat(first.waits()).isFalse();
        assertThat(later).allMatch(RecordedRequest::waits);

        respond(leader);
        assertThat(later).noneMatch(RecordedRequest::waits);
        assertThat(leader.askedAtMs).hasSize(2);
    }

    @Test
    void aConnectionResetOfALiveLeaderCostsOneRetry() {
        RecordedRequest request = ask("orders");
        leader.breakOff(Reason.CLOSED_BY_PEER);

        time.advance(LeaderChecks.RETRY_MS);
        respond(leader);

        assertThat(leaderIn(request)).isEqualTo(LEADER);
    }

    @Test
    void aSilentLeaderThatIsNotFencedDelaysResponsesOnlyOnce() {
        RecordedRequest request = ask("orders");

        time.advance(LeaderChecks.MAX_WAIT_MS);

        assertThat(leaderIn(request)).isEqualTo(LEADER);
        assertThat(ask("orders").waits()).isFalse();
    }

    @Test
    void aLeaderThatRespondsAgainIsWaitedForAgain() {
        // Given
        ask("orders");
        time.advance(LeaderChecks.MAX_WAIT_MS + LeaderChecks.RETRY_MS);
        leader.next();

        // When
        respond(leader);

        // Then
        assertThat(ask("orders").waits()).isTrue();
    }

    @Test
    void aNewRegistrationOfTheLeaderEndsTheWait() {
        RecordedRequest request = ask("orders");

        addNode(LEADER, EPOCH + 1);
        time.settle();

        assertThat(request.waits()).isFalse();
    }

    @Test
    void aFencedNodeIsNoLongerAsked() {
        ask("orders");
        leader.breakOff(Reason.REFUSED);

        failOver();
        time.advance(10_000);

        assertThat(leader.askedAtMs).hasSize(1);
    }

    @Test
    void aFencedNodeStaysListedForAMomentAndOnlyInResponsesThatCanMovePartitions() {
        failOver();
        time.advance(ListedNodes.LINGER_MS - 1);
        addTopic("unrelated", new Uuid(4, 4), SELF);

        assertThat(brokersIn(ask("orders"))).containsExactlyInAnyOrder(SELF, LEADER, THIRD);
        assertThat(brokersIn(ask("librdkafka", MetadataRequest.Builder.allTopics())))
                .doesNotContain(LEADER);
        assertThat(brokersIn(ask("apache-kafka-java", topics("orders")))).doesNotContain(LEADER);

        time.advance(1);
        assertThat(brokersIn(ask("orders"))).containsExactlyInAnyOrder(SELF, THIRD);
    }

    @Test
    void otherClientsAndOtherRequestsDoNotWait() {
        List<RecordedRequest> requests = List.of(
                ask("apache-kafka-java", topics("orders")),
                ask("librdkafka", MetadataRequest.Builder.allTopics()),
                ask("local"),
                ask("missing"));

        assertThat(requests).noneMatch(RecordedRequest::waits);
        assertThat(leader.askedAtMs).isEmpty();
    }

    @Test
    void aResponseWithManyUnknownTopicsIsNotBuiltOnAnEventLoop() {
        // Given
        String[] names = IntStream.range(0, 2_000)
                .mapToObj(i -> i == 0 ? "orders" : "t" + i)
                .toArray(String[]::new);
        List<RecordedRequest> requests = List.of(ask("orders"), ask(names));

        // When
        failOver();

        // Then
        assertThat(requests).noneMatch(RecordedRequest::waits);
        assertThat(builtOnEventLoops).isOne();
    }

    @Test
    void theFirstResponseWaitsForAnElection() {
        // Given
        addLeaderlessTopic();
        RecordedRequest request = ask("single");
        assertThat(request.waits()).isTrue();

        // When
        lifecycle().unfence(LEADER, EPOCH).commands().forEach(metadata::apply);
        time.settle();

        // Then
        assertThat(request.answer(MetadataResponse.class)
                        .data()
                        .topics()
                        .find("single")
                        .partitions())
                .allMatch(partition -> partition.leaderId() == LEADER);
    }

    @Test
    void aPartitionThatStaysWithoutALeaderDelaysResponsesOnlyOnce() {
        addLeaderlessTopic();
        RecordedRequest request = ask("single");

        time.advance(LeaderChecks.MAX_WAIT_MS);

        assertThat(request.waits()).isFalse();
        assertThat(ask("single").waits()).isFalse();
    }

    private void addLeaderlessTopic() {
        PartitionImage partition = PartitionImage.fresh(List.of(LEADER), List.of(LEADER));
        metadata.apply(new Command.CreateTopic("single", new Uuid(5, 5), List.of(partition), new TreeMap<>()));
        failOver();
    }

    private NodeLifecycle lifecycle() {
        return new NodeLifecycle(metadata.image(), ControllerSettings.defaults(), new KafkaConfigCatalog());
    }

    private void onEventLoop(Runnable work) {
        builtOnEventLoops++;
        work.run();
    }

    private void addNode(int id, long epoch) {
        NodeImage self = metadata.image().node(SELF).orElseThrow();
        metadata.apply(new Command.AddNode(new NodeImage(
                id,
                epoch,
                new Uuid(9, id),
                Uuid.ZERO_UUID,
                List.of(),
                null,
                self.state(),
                false,
                0,
                self.metadataVersions())));
    }

    private void addTopic(String name, Uuid id, int firstReplica) {
        List<Integer> replicas = firstReplica == SELF ? List.of(SELF) : List.of(firstReplica, SELF);
        metadata.apply(
                new Command.CreateTopic(name, id, List.of(PartitionImage.fresh(replicas, replicas)), new TreeMap<>()));
    }

    private void failOver() {
        lifecycle().fence(LEADER, EPOCH).commands().forEach(metadata::apply);
        time.settle();
    }

    private void respond(ScriptedPeers.Peer peer) {
        peer.next().reply(new ApiVersionsResponse(new ApiVersionsResponseData()));
        time.settle();
    }

    private static MetadataRequest.Builder topics(String... names) {
        return new MetadataRequest.Builder(List.of(names), false);
    }

    private RecordedRequest ask(String... topics) {
        return ask("librdkafka", topics(topics));
    }

    private RecordedRequest ask(String software, MetadataRequest.Builder body) {
        RecordedRequest request = new RecordedRequest(body.build(), new RecordedConnection().ofSoftware(software));
        handler.handle(request);
        time.settle();
        return request;
    }

    private static int leaderIn(RecordedRequest request) {
        return request.answer(MetadataResponse.class)
                .data()
                .topics()
                .find("orders")
                .partitions()
                .getFirst()
                .leaderId();
    }

    private static List<Integer> brokersIn(RecordedRequest request) {
        return request.answer(MetadataResponse.class).data().brokers().stream()
                .map(MetadataResponseBroker::nodeId)
                .toList();
    }
}
