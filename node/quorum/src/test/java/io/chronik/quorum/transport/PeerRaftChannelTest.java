package io.chronik.quorum.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.host.config.HostPort;
import io.chronik.host.lane.VirtualTime;
import io.chronik.net.peer.PeerConnection.Reason;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.net.peer.ScriptedPeers;
import io.chronik.quorum.ScriptedLog;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.ApiVersionsRequestData;
import org.apache.kafka.common.message.BeginQuorumEpochRequestData;
import org.apache.kafka.common.message.EndQuorumEpochRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchSnapshotRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.UpdateRaftVoterRequestData;
import org.apache.kafka.common.message.VoteRequestData;
import org.apache.kafka.common.message.VoteResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.VoteResponse;
import org.apache.kafka.raft.RaftRequest;
import org.apache.kafka.raft.RaftResponse;
import org.junit.jupiter.api.Test;

class PeerRaftChannelTest {
    private static final Node LEADER = new Node(2, "host-2", 9093);

    private final ScriptedPeers peers = new ScriptedPeers(new VirtualTime().lane());
    private final PeerRaftChannel channel = new PeerRaftChannel(peers, "INTERNAL", 1_000);
    private final ScriptedLog log = new ScriptedLog();

    @Test
    void everyRequestOfRaftGoesToTheNodeOnItsRaftConnection() {
        List<ApiMessage> requests = List.of(
                new FetchRequestData(),
                new FetchSnapshotRequestData(),
                new VoteRequestData(),
                new BeginQuorumEpochRequestData(),
                new EndQuorumEpochRequestData(),
                new AddRaftVoterRequestData(),
                new RemoveRaftVoterRequestData(),
                new UpdateRaftVoterRequestData(),
                new ApiVersionsRequestData());
        for (ApiMessage request : requests) {
            // When
            var _ = channel.send(outbound(request, LEADER));

            // Then
            assertThat(at(LEADER).next().request().apiKey()).isEqualTo(ApiKeys.forId(request.apiKey()));
        }
    }

    @Test
    void anAddressWhoseNodeIsUnknownIsFoundByAddress() {
        // Given
        Node unknown = new Node(-2, "host-7", 9093);

        // When
        var _ = channel.send(outbound(new FetchRequestData(), unknown));

        // Then
        assertThat(at(unknown).asked).hasSize(1);
    }

    @Test
    void theAnswerIsThatOfTheRequest() {
        // Given
        RaftRequest.Outbound request = outbound(new VoteRequestData(), LEADER);

        // When
        RaftResponse.Inbound answer =
                answered(request, new VoteResponse(new VoteResponseData().setErrorCode((short) 3)));

        // Then
        assertThat(answer.correlationId()).isEqualTo(request.correlationId());
        assertThat(answer.source()).isEqualTo(LEADER);
        assertThat(((VoteResponseData) answer.data()).errorCode()).isEqualTo((short) 3);
        assertThat(at(LEADER).released).isEqualTo(1);
    }

    @Test
    void recordsOutliveTheBufferTheyCameIn() {
        // Given
        ByteBuffer frame = ByteBuffer.wrap(new byte[] {1, 2, 3, 4});
        FetchResponseData fetched = new FetchResponseData();
        FetchResponseData.PartitionData partition =
                new FetchResponseData.PartitionData().setRecords(MemoryRecords.readableRecords(frame));
        fetched.responses().add(new FetchResponseData.FetchableTopicResponse().setPartitions(List.of(partition)));

        // When
        RaftResponse.Inbound answer = answered(outbound(new FetchRequestData(), LEADER), FetchResponse.of(fetched));
        frame.put(0, (byte) 9);

        // Then
        FetchResponseData data = (FetchResponseData) answer.data();
        MemoryRecords records = (MemoryRecords)
                data.responses().getFirst().partitions().getFirst().records();
        assertThat(records.buffer()).isEqualTo(ByteBuffer.wrap(new byte[] {1, 2, 3, 4}));
        assertThat(at(LEADER).released).isEqualTo(1);
    }

    @Test
    void aRequestWithoutAnswerFails() {
        // When
        var answer = channel.send(outbound(new VoteRequestData(), LEADER)).toCompletableFuture();
        at(LEADER).breakOff(Reason.CLOSED_BY_PEER);

        // Then
        assertThat(answer)
                .failsWithin(Deadline.get())
                .withThrowableThat()
                .withCauseInstanceOf(DisconnectException.class);
    }

    @Test
    void theLogIsToldWhenItsLeadersPortRefusesOrItsConnectionIsReset() {
        // Given
        log.lead(LEADER.id());
        channel.watch(log);
        for (int i = 0; i < 3; i++) {
            var _ = channel.send(outbound(new FetchRequestData(), LEADER));
        }

        // When
        at(LEADER).breakOff(Reason.CLOSED_BY_PEER);
        at(LEADER).breakOff(Reason.REFUSED);

        // Then
        assertThat(log.gone).containsExactly(log.leader(), log.leader());
    }

    @Test
    void silenceAndOtherNodesSayNothingAboutTheLeader() {
        // Given
        log.lead(LEADER.id());
        channel.watch(log);
        var _ = channel.send(outbound(new FetchRequestData(), LEADER));
        Node other = new Node(3, "host-3", 9093);
        var _ = channel.send(outbound(new VoteRequestData(), other));

        // When
        at(LEADER).breakOff(Reason.TIMED_OUT);
        at(LEADER).breakOff(Reason.UNREACHABLE);
        at(LEADER).breakOff(Reason.CLOSED_HERE);
        at(other).breakOff(Reason.REFUSED);

        // Then
        assertThat(log.gone).isEmpty();
    }

    private RaftRequest.Outbound outbound(ApiMessage request, Node to) {
        return new RaftRequest.Outbound(channel.newCorrelationId(), request, to, 0);
    }

    private ScriptedPeers.Peer at(Node node) {
        return peers.to(new HostPort(node.host(), node.port()), Purpose.RAFT);
    }

    private RaftResponse.Inbound answered(RaftRequest.Outbound request, AbstractResponse response) {
        var answer = channel.send(request).toCompletableFuture();
        at(LEADER).next().reply(response);
        return answer.orTimeout(5, TimeUnit.SECONDS).join();
    }
}
