package io.chronik.partitions.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.net.peer.PeerNetwork.Purpose;
import io.chronik.net.peer.ScriptedPeers;
import io.chronik.partitions.handover.SelfCheck;
import io.chronik.partitions.handover.WatchedDisk;
import io.chronik.quorum.ScriptedLog;
import io.chronik.quorum.membership.ControllerSession;
import io.chronik.quorum.membership.RegistrationSettings;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.message.BrokerRegistrationResponseData;
import org.apache.kafka.common.requests.BrokerHeartbeatResponse;
import org.apache.kafka.common.requests.BrokerRegistrationRequest;
import org.apache.kafka.common.requests.BrokerRegistrationResponse;
import org.junit.jupiter.api.Test;

/// Node 1 is the controller of an idle cluster. With its Raft thread blocked, it goes on answering its own heartbeats.
class StalledControllerTest {
    private static final int SESSION_MS = 2_000;

    private final VirtualTime time = new VirtualTime();
    private final ScriptedPeers peers = new ScriptedPeers(time.lane());
    private final ScriptedLog log = new ScriptedLog();
    private final ControllerSession session = serving();

    @Test
    void anIdleControllerWithAStalledLogFindsOutThatItWasReplaced() {
        pass(2, new VoterStatus(9, true));
        assertThat(peers.to(2, Purpose.LEASE).askedAtMs)
                .as("while nothing is wrong")
                .isEmpty();

        log.stallFor(SESSION_MS);
        pass(1, new VoterStatus(9, true));

        assertThat(session.isServing()).isFalse();
    }

    @Test
    void itServesWhileTheOtherVotersHaveNotGoneOn() {
        log.stallFor(SESSION_MS);

        pass(5, new VoterStatus(0, false));

        assertThat(session.isServing()).isTrue();
    }

    @Test
    void itStopsServingIfItCannotAskThem() {
        log.stallFor(SESSION_MS);

        time.advance(2 * SESSION_MS);

        assertThat(session.isServing()).isFalse();
    }

    private ControllerSession serving() {
        var clock = LoadAwareClock.realTime();
        var node = new RegistrationSettings(
                1, "c", new Uuid(1, 1), new Uuid(2, 2), List.of(), null, 0, -1, 250, SESSION_MS);
        var started = new ControllerSession(
                node,
                time.lane(),
                clock,
                peers,
                log,
                new ControllerSession.Events() {
                    @Override
                    public void onRegistered(long nodeEpoch) {}

                    @Override
                    public void onServing(boolean serving) {}
                },
                _ -> {});
        ClusterImage image = ClusterImage.EMPTY.apply(
                new Command.AddNode(new NodeImage(1, 1, node.directoryId(), List.of(), null, false)));
        log.lead(1);
        log.applyUpTo(0);
        started.onReplicasOpen();
        var _ = started.start();
        time.settle();
        answerHeartbeats();
        assertThat(started.isServing()).isTrue();
        Lease lease = new Lease(1, SESSION_MS, time.lane(), clock, peers, log, () -> image);
        new SelfCheck(node, time.lane(), clock, peers, new IdleDisk(), lease, started).start();
        return started;
    }

    private void pass(int sessions, VoterStatus ofOthers) {
        for (int ms = 0; ms < sessions * SESSION_MS; ms += 50) {
            time.advance(50);
            answerHeartbeats();
            for (int voter : List.of(2, 3)) {
                var peer = peers.to(voter, Purpose.LEASE);
                while (!peer.asked.isEmpty()) peer.next().reply(ofOthers.response());
            }
        }
    }

    private void answerHeartbeats() {
        var self = peers.to(1, Purpose.HEARTBEAT);
        while (!self.asked.isEmpty()) {
            var asked = self.next();
            asked.reply(
                    asked.request() instanceof BrokerRegistrationRequest
                            ? new BrokerRegistrationResponse(new BrokerRegistrationResponseData().setBrokerEpoch(1))
                            : new BrokerHeartbeatResponse(new BrokerHeartbeatResponseData().setIsFenced(false)));
            time.settle();
        }
    }

    private static final class IdleDisk implements WatchedDisk {
        @Override
        public Writes takeWrites() {
            return new Writes(-1, false);
        }

        @Override
        public CompletableFuture<State> probe() {
            return CompletableFuture.completedFuture(State.WRITABLE);
        }
    }
}
