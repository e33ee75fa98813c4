package io.chronik.partitions.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.net.peer.ScriptedPeers;
import io.chronik.quorum.ScriptedLog;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.junit.jupiter.api.Test;

class LeaseTest {
    private static final DescribeClusterResponse NO_STATUS =
            new DescribeClusterResponse(new DescribeClusterResponseData());

    private final VirtualTime time = new VirtualTime();
    private final ScriptedPeers peers = new ScriptedPeers(time.lane());
    private ClusterImage image = ClusterImage.EMPTY.at(10);
    private final Lease lease =
            new Lease(1, 2_000, time.lane(), LoadAwareClock.realTime(), peers, new ScriptedLog(), () -> image);

    private void respond(int voter, AbstractResponse response) {
        time.settle();
        peers.to(voter, Purpose.LEASE).next().reply(response);
        time.settle();
    }

    private void respond(int voter, long lastIndex) {
        respond(voter, new VoterStatus(lastIndex, false).response());
    }

    @Test
    void itLastsFromTheRequestAndNotFromTheResponse() {
        assertThat(lease.use()).isFalse();
        time.advance(700);
        respond(2, 10);
        assertThat(lease.use()).isTrue();
        time.advance(100);
        assertThat(lease.use()).isFalse();
    }

    @Test
    void theResponseToAnEarlierRequestConfirmsNothing() {
        lease.renew();
        time.settle();
        CompletableFuture<Boolean> confirmed = lease.confirm();
        respond(2, 10);
        assertThat(confirmed).isNotDone();
        respond(2, 10);
        assertThat(confirmed).isCompletedWithValue(true);
    }

    @Test
    void aNodeThatIsAlwaysALittleBehindIsConfirmed() {
        CompletableFuture<Boolean> confirmed = lease.confirm();
        respond(2, 11);
        time.advance(100);
        respond(2, 12);
        assertThat(confirmed).isNotDone();
        image = image.at(11);
        lease.onApplied();
        time.settle();
        assertThat(confirmed).isCompletedWithValue(true);
    }

    @Test
    void anEntryThatIsNeverCommittedDoesNotBlockIt() {
        CompletableFuture<Boolean> confirmed = lease.confirm();
        respond(2, 15);
        time.advance(100);
        respond(2, 10);
        assertThat(confirmed).isCompletedWithValue(true);
    }

    @Test
    void aVoterOfAnEarlierReleaseConfirmsButOneThatIsStartingDoesNot() {
        image = image.apply(new Command.AddNode(new NodeImage(
                        2,
                        1,
                        new Uuid(1, 2),
                        new Uuid(2, 2),
                        List.of(),
                        null,
                        NodeImage.State.ACTIVE,
                        false,
                        0,
                        MetadataVersions.OF_THIS_RELEASE.supported())))
                .apply(new Command.AddNode(new NodeImage(3, 1, new Uuid(1, 3), List.of(), null, false)));
        CompletableFuture<Boolean> confirmed = lease.confirm();
        respond(2, NO_STATUS);
        assertThat(confirmed).isNotDone();
        respond(3, NO_STATUS);
        assertThat(confirmed).isCompletedWithValue(true);
    }
}
