package io.chronik.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.HostPort;
import io.chronik.host.lane.VirtualTime;
import io.chronik.quorum.QuorumId;
import io.chronik.quorum.membership.StaticBootstrap.PeerState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class RecoveryFenceTest {
    private static final QuorumId OWN = QuorumId.original("cluster");
    private static final HostPort PEER = new HostPort("node.invalid", 9093);

    private final VirtualTime time = new VirtualTime();
    private final RecoveryFence fence = new RecoveryFence(OWN, this::respond, _ -> true);
    private PeerState peer = new PeerState.NoResponse();
    private int requestCount;

    @Test
    void aRecoveredNodeIsFoundBeforeTheOldMajorityMissesIt() {
        // Given
        fence.watch(time.lane(), () -> List.of(PEER), List::of);
        time.advance(3 * RecoveryFence.WATCH_MS);

        // When
        peer = new PeerState.Member(OWN.recovered(new Uuid(1, 1)).toString());
        time.advance(RecoveryFence.WATCH_MS);

        // Then
        assertThat(fence.superseded()).isDone();
    }

    @Test
    void aNodeOfTheSameClusterIsAskedOnlyOnce() {
        peer = new PeerState.Member(OWN.toString());

        fence.watch(time.lane(), () -> List.of(PEER), List::of);
        time.advance(10 * RecoveryFence.WATCH_MS);

        assertThat(requestCount).isEqualTo(1);
    }

    private CompletionStage<PeerState> respond(HostPort address) {
        requestCount++;
        return CompletableFuture.completedFuture(peer);
    }
}
