package io.chronik.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.HostPort;
import io.chronik.host.lane.VirtualTime;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.net.peer.ScriptedPeers;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.address.AddressBook;
import io.chronik.quorum.address.NodeAddress;
import io.chronik.quorum.transport.ElectionFloor;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RollCallTest {
    private static final QuorumId QUORUM = QuorumId.original("cluster");
    private static final NodeAddress SELF = new NodeAddress(1, new HostPort("127.0.0.1", 1));
    private static final NodeAddress OTHER = new NodeAddress(2, new HostPort("127.0.0.1", 2));

    private final VirtualTime time = new VirtualTime();
    private final ScriptedPeers network = new ScriptedPeers(time.lane());

    @ParameterizedTest
    @CsvSource({"true, true, 11, 1000", "true, true, 9, 40", "false, true, 11, 40", "true, false, 11, 40"})
    void onlyALongAbsentMemberThatNamesPeersIsCalledLessOften(
            boolean namesPeers, boolean hasSeenCommit, int absentMinutes, long pauseMs) {
        // Given
        ElectionFloor floor = new ElectionFloor();
        if (hasSeenCommit) floor.end();
        new RollCall(QUORUM, AddressBook.unmoved(SELF, time::nowMs), network, floor, time.lane())
                .onMembers(List.of(new RollCall.Member(OTHER, Uuid.ZERO_UUID)));
        time.advance(RollCall.MISSING_MS);
        ScriptedPeers.Peer peer = network.to(OTHER.address(), Purpose.ROLL_CALL);
        ScriptedPeers.Asked call = peer.next();
        call.reply(new DescribeClusterResponse(new CallResponder(2, namesPeers, Optional::empty)
                .respond(call.request().data(), new DescribeClusterResponseData().setClusterId(QUORUM.toString()))));

        // When
        for (long ms = 0; ms < absentMinutes * 60_000L; ms += RollCall.MISSING_MS) {
            time.advance(RollCall.MISSING_MS);
            peer.breakOff(PeerConnection.Reason.REFUSED);
        }

        // Then
        List<Long> latest = peer.askedAtMs.reversed();
        assertThat(latest.get(0) - latest.get(1)).isEqualTo(pauseMs);
    }
}
