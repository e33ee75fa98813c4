package io.chronik.quorum.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageSnapshot;
import io.chronik.net.peer.PeerConnection.Reason;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.net.peer.ScriptedPeers;
import io.chronik.quorum.AppliedImage;
import io.chronik.quorum.ScriptedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DescribeQuorumResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeQuorumResponse;
import org.junit.jupiter.api.Test;

/// A controller carries a request out and is gone before it has answered: the next one is asked again, and the client
/// learns what became of its request.
class RepeatedRequestsTest {
    private final VirtualTime time = new VirtualTime();
    private final ScriptedPeers peers = new ScriptedPeers(time.lane());
    private final ScriptedLog log = new ScriptedLog();
    /// What the controllers know, one after the other.
    private final InMemoryMetadata cluster = new InMemoryMetadata();
    /// What the node knows that is asked.
    private final AppliedImage known = new AppliedImage(Runnable::run);
    private final ForwardingMetadata node = new ForwardingMetadata(
            4,
            cluster,
            new DirectControllerChannel(time.lane(), peers, log),
            known,
            () -> CompletableFuture.completedFuture(null));

    private <Q extends ApiMessage, A extends ApiMessage> A askedTwice(ControllerRequest<Q, A> what, Q request) {
        return askedTwice(what, request, () -> {});
    }

    /// The answer to `request` when that of the first controller was lost; `between` happens before the second is
    /// asked.
    private <Q extends ApiMessage, A extends ApiMessage> A askedTwice(
            ControllerRequest<Q, A> what, Q request, Runnable between) {
        learn();
        log.lead(2);
        CompletableFuture<A> answer = node.submit(what, request);
        decide(what, 2);
        peers.to(2, Purpose.CONTROLLER).breakOff(Reason.CLOSED_BY_PEER);
        between.run();
        log.lead(3);
        time.advance(DirectControllerChannel.RETRY_MS);
        A decided = decide(what, 3);
        var reply = what.response().of(decided, what.api().latestVersion());
        peers.to(3, Purpose.CONTROLLER).next().reply(reply);
        time.settle();
        learn();
        peers.to(3, Purpose.CONTROLLER)
                .next()
                .reply(new DescribeQuorumResponse(DescribeQuorumResponse.singletonResponse(
                        Topic.CLUSTER_METADATA_TOPIC_PARTITION,
                        new DescribeQuorumResponseData.PartitionData().setHighWatermark(0),
                        new DescribeQuorumResponseData.NodeCollection())));
        time.settle();
        return answer.join();
    }

    @SuppressWarnings("unchecked") // The API decides the type of the data.
    private <Q extends ApiMessage, A extends ApiMessage> A decide(ControllerRequest<Q, A> what, int controller) {
        time.settle();
        Q asked = (Q) peers.to(controller, Purpose.CONTROLLER)
                .asked
                .getFirst()
                .request()
                .data();
        return cluster.submit(what, asked).join();
    }

    private void learn() {
        List<Command> commands = new ArrayList<>();
        ImageSnapshot.write(cluster.image(), commands::add);
        known.load(cluster.image().appliedIndex(), commands);
    }

    private static CreateTopicsRequestData creation() {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(10_000);
        request.topics()
                .add(new CreatableTopic().setName("t").setNumPartitions(2).setReplicationFactor((short) 1));
        return request;
    }

    @Test
    void itsOwnTopicIsNoObstacle() {
        // When
        var made = askedTwice(ControllerRequests.CREATE_TOPICS, creation())
                .topics()
                .find("t");

        // Then
        assertThat(Errors.forCode(made.errorCode())).isEqualTo(Errors.NONE);
        assertThat(made.numPartitions()).isEqualTo(2);
        assertThat(made.topicId())
                .isEqualTo(cluster.image().topic("t").orElseThrow().id());
    }

    @Test
    void anothersTopicIs() {
        // Given
        cluster.addTopic("t", 2);

        // When
        var refused = askedTwice(ControllerRequests.CREATE_TOPICS, creation())
                .topics()
                .find("t");

        // Then
        assertThat(Errors.forCode(refused.errorCode())).isEqualTo(Errors.TOPIC_ALREADY_EXISTS);
    }

    /// Its replicas must not be taken for those of the topic that was deleted.
    @Test
    void aTopicThatWasDeletedMeanwhileIsMadeAsAnother() {
        // Given
        List<Uuid> first = new ArrayList<>();

        // When
        var made = askedTwice(ControllerRequests.CREATE_TOPICS, creation(), () -> {
                    first.add(cluster.image().topic("t").orElseThrow().id());
                    cluster.removeTopic("t");
                })
                .topics()
                .find("t");

        // Then
        assertThat(Errors.forCode(made.errorCode())).isEqualTo(Errors.NONE);
        assertThat(first).doesNotContain(made.topicId());
    }

    @Test
    void whatItHasDeletedIsDeleted() {
        // Given
        Uuid id = cluster.addTopic("t", 1).id();
        var request = new DeleteTopicsRequestData().setTimeoutMs(10_000);
        request.topics().add(new DeleteTopicsRequestData.DeleteTopicState().setName("t"));
        request.topics().add(new DeleteTopicsRequestData.DeleteTopicState().setName("never"));

        // When
        var answers = askedTwice(ControllerRequests.DELETE_TOPICS, request).responses();

        // Then
        assertThat(Errors.forCode(answers.find("t").errorCode())).isEqualTo(Errors.NONE);
        assertThat(answers.find("t").topicId()).isEqualTo(id);
        assertThat(Errors.forCode(answers.find("never").errorCode())).isEqualTo(Errors.UNKNOWN_TOPIC_OR_PARTITION);
    }

    @Test
    void whatItHasMadeGrowHasGrown() {
        // Given
        cluster.addTopic("t", 1);
        cluster.addTopic("large", 3);
        var request = new CreatePartitionsRequestData().setTimeoutMs(10_000);
        for (String name : List.of("t", "large")) {
            request.topics()
                    .add(new CreatePartitionsTopic().setName(name).setCount(3).setAssignments(null));
        }

        // When
        var answers = askedTwice(ControllerRequests.CREATE_PARTITIONS, request).results();

        // Then
        assertThat(answers)
                .hasSize(2)
                .allSatisfy(answer -> assertThat(Errors.forCode(answer.errorCode()))
                        .isEqualTo(answer.name().equals("t") ? Errors.NONE : Errors.INVALID_PARTITIONS));
    }
}
