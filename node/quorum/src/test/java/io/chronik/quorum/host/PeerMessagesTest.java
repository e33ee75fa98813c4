package io.chronik.quorum.host;

import static org.apache.kafka.common.internals.Topic.CLUSTER_METADATA_TOPIC_PARTITION;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.harness.Deadline;
import io.chronik.log.disk.FileDisk;
import io.chronik.quorum.RaftSettings;
import io.chronik.quorum.host.RaftCluster.Member;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.BeginQuorumEpochResponseData;
import org.apache.kafka.common.message.EndQuorumEpochResponseData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.server.common.KRaftVersion;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/// Messages and start orders at which Kafka's Raft client throws. Closing a [RaftCluster] fails the test if a node had
/// a fatal failure.
@Execution(ExecutionMode.CONCURRENT)
@Tag("slow")
class PeerMessagesTest {

    @TempDir
    Path root;

    @Test
    void anEmptyNodeSurvivesTheResignationOfALeaderWhoseAddressItDoesNotKnow() {
        try (RaftCluster cluster = new RaftCluster(root, RaftSettings.Sizes.DEFAULT)) {
            // Given
            Member empty = cluster.start(2, true);

            // When
            var response = (EndQuorumEpochResponseData) QuorumRequests.ask(
                    empty,
                    ApiKeys.END_QUORUM_EPOCH,
                    RaftUtil.singletonEndQuorumEpochRequest(
                            CLUSTER_METADATA_TOPIC_PARTITION, RaftCluster.CLUSTER_ID, 7, 1, List.of()));

            // Then
            assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.BROKER_NOT_AVAILABLE);
            cluster.start(1, true);
            cluster.awaitEqualDigests();
        }
    }

    @Test
    void theFormerLeaderSurvivesWithAnEmptyDiskBesideANodeThatStillFollowsIt() throws IOException {
        try (RaftCluster cluster = RaftCluster.of(root, 3)) {
            // Given
            cluster.awaitEqualDigests();
            int leader = cluster.leader().id;
            List<Member> followers = cluster.followers();
            for (Member follower : followers) cluster.kill(follower.id);
            cluster.kill(leader);
            cluster.wipe(leader);
            cluster.restart(followers.getFirst().id);
            int askedBefore = cluster.wire.sent(ApiKeys.FETCH);

            // When
            Member empty = cluster.start(leader, true, List.of(RaftCluster.socketAddress(followers.getFirst().id)));

            // Then
            await().until(() -> cluster.wire.sent(ApiKeys.FETCH) > askedBefore + 2);
            cluster.restart(followers.getLast().id);
            await().until(empty.directory::wasVoter);
            cluster.awaitEqualDigests();
        }
    }

    @Test
    void aNodeThatStoppedBeforeItsFirstFetchFindsTheSameLeaderAgain() throws IOException {
        try (RaftCluster cluster = RaftCluster.of(root, 1)) {
            // Given: it has stored who leads, and no entry that says where that is
            Member observer = cluster.start(4, false);
            cluster.stop(4);
            cluster.wipe(4);
            new QuorumStateFile(new FileDisk(), observer.directory.quorumState())
                    .writeElectionState(
                            ElectionState.withElectedLeader(cluster.leader().epoch(), 1, Optional.empty(), Set.of()),
                            KRaftVersion.KRAFT_VERSION_1);

            // When
            cluster.start(4, false, List.of(RaftCluster.socketAddress(1)));

            // Then
            cluster.awaitEqualDigests();
        }
    }

    @Test
    void aSecondLeaderOfTheSameEpochIsIgnored() {
        try (RaftCluster cluster = RaftCluster.of(root, 1)) {
            // Given
            Member leader = cluster.leader();
            int epoch = leader.epoch();

            // When
            var response = (BeginQuorumEpochResponseData)
                    QuorumRequests.ask(leader, ApiKeys.BEGIN_QUORUM_EPOCH, begin(epoch, RaftWire.LISTENER));

            // Then
            assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.BROKER_NOT_AVAILABLE);
            assertThat(leader.set("key", "value")).succeedsWithin(Deadline.get());
            assertThat(leader.epoch()).isEqualTo(epoch);
        }
    }

    @Test
    void aCandidateWithThisNodesIdGetsNoVote() {
        try (RaftCluster cluster = RaftCluster.of(root, 1)) {
            // Given
            Member leader = cluster.leader();
            int epoch = leader.epoch();
            ReplicaKey self = ReplicaKey.of(leader.id, leader.identity.directoryId());

            // When
            var response = (VoteResponseData) QuorumRequests.ask(
                    leader,
                    ApiKeys.VOTE,
                    RaftUtil.singletonVoteRequest(
                            CLUSTER_METADATA_TOPIC_PARTITION,
                            RaftCluster.CLUSTER_ID,
                            epoch + 1,
                            self,
                            self,
                            epoch,
                            1_000_000,
                            false));

            // Then
            assertThat(Errors.forCode(response.errorCode())).isEqualTo(Errors.BROKER_NOT_AVAILABLE);
            assertThat(cluster.leader().set("key", "value")).succeedsWithin(Deadline.get());
        }
    }

    @Test
    void aLeaderWithAnotherListenerNameIsRejected() {
        try (RaftCluster cluster = RaftCluster.of(root, 1)) {
            // When
            var response = cluster.leader()
                    .host
                    .handle(RaftWire.LISTENER, ApiKeys.BEGIN_QUORUM_EPOCH.latestVersion(), begin(99, "OTHER"));

            // Then
            assertThat(response.toCompletableFuture())
                    .failsWithin(Deadline.get())
                    .withThrowableThat()
                    .withCauseInstanceOf(InvalidRequestException.class)
                    .withMessageContaining("controller.listener.names");
            assertThat(cluster.leader().set("key", "value")).succeedsWithin(Deadline.get());
        }
    }

    /// Node 9 tells node 1 that it leads.
    private static BeginQuorumEpochRequestData begin(int epoch, String listener) {
        Map<ListenerName, InetSocketAddress> address =
                Map.of(ListenerName.normalised(listener), RaftCluster.socketAddress(9));
        return RaftUtil.singletonBeginQuorumEpochRequest(
                CLUSTER_METADATA_TOPIC_PARTITION,
                RaftCluster.CLUSTER_ID,
                epoch,
                9,
                Endpoints.fromInetSocketAddresses(address),
                ReplicaKey.of(1, ReplicaKey.NO_DIRECTORY_ID));
    }
}
