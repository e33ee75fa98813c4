package io.chronik.server.clock;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.HostPort;
import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.NodeImage;
import io.chronik.net.peer.PeerConnection;
import io.chronik.net.peer.PeerNetwork;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.DisconnectException;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.DescribeClusterResponse;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClusterClockTest {
    private static final long MONTH_MS = 30 * 86_400_000L;
    private static final long HOURS_MS = TimeUnit.HOURS.toMillis(2);

    private final VirtualTime time = new VirtualTime();
    private final Map<Integer, Supplier<DescribeClusterResponse>> listening = new HashMap<>();
    private int nodeCount = 3;
    private int voterCount = 3;

    @ParameterizedTest
    @ValueSource(longs = {MONTH_MS, -MONTH_MS, 30_000})
    void aClockThatIsWrongFromBootIsOutvotedForEver(long aheadMs) {
        List<Machine> all = List.of(new Machine(1, aheadMs), new Machine(2, 0), new Machine(3, 0));

        time.advance(HOURS_MS);

        all.forEach(Machine::assertRight);
        assertThat(all.stream().flatMap(machine -> machine.exchange.report().findings().stream()))
                .singleElement()
                .asString()
                .contains("node 1", aheadMs > 0 ? "ahead" : "behind");
    }

    @ParameterizedTest
    @ValueSource(longs = {MONTH_MS, -MONTH_MS})
    void aJumpAndItsCorrectionAreNeverSeen(long aheadMs) {
        List<Machine> all = List.of(new Machine(1, 0), new Machine(2, 0), new Machine(3, 0));
        time.settle();

        for (long errorMs : List.of(aheadMs, 0L)) {
            all.getFirst().aheadMs = errorMs;
            all.forEach(Machine::assertRight);
            time.advance(60_000);
            all.forEach(Machine::assertRight);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {MONTH_MS, -MONTH_MS})
    void withOneNodeDownTheClockThatWasConfirmedWins(long aheadMs) {
        Machine right = new Machine(2, 0);
        var _ = new Machine(1, 0);
        time.settle();

        Machine rebooted = new Machine(1, aheadMs);
        time.advance(HOURS_MS);

        for (Machine machine : List.of(right, rebooted)) {
            assertThat(machine.clock.nowMs()).isEqualTo(trueMs());
            assertThat(machine.clock.retentionNowMs()).isEqualTo(trueMs() + Math.min(0, aheadMs));
            assertThat(machine.clock.isInDoubt()).isEqualTo(aheadMs < 0);
        }
    }

    @Test
    void ofTwoClocksThatNeverAgreedTheEarlierOneDeletes() {
        List<Machine> both = List.of(new Machine(1, MONTH_MS), new Machine(2, 0));

        time.advance(HOURS_MS);

        assertThat(both).allMatch(machine -> machine.clock.retentionNowMs() == trueMs() && machine.clock.isInDoubt());
    }

    @Test
    void nothingExpiresWhileTheOthersAreDownOrStarting() {
        Machine machine = new Machine(1, MONTH_MS);
        listening.put(2, () -> new DescribeClusterResponse(new DescribeClusterResponseData().setControllerId(-1)));

        time.advance(HOURS_MS);

        assertThat(machine.clock.retentionNowMs()).isZero();
    }

    @Test
    void retentionWorksAmongNodesOfAnOlderRelease() {
        Machine machine = new Machine(1, 0);
        listening.put(2, () -> new DescribeClusterResponse(new DescribeClusterResponseData().setControllerId(2)));

        time.settle();

        machine.assertRight();
    }

    @Test
    void theOnlyVoterStopsWaitingForNodesThatAreDown() {
        voterCount = 1;
        Machine machine = new Machine(1, 0);

        time.advance(ClockExchange.VALID_MS + ClockExchange.INTERVAL_MS);

        machine.assertRight();
    }

    @Test
    void aSingleNodeDoubtsAForwardJump() {
        nodeCount = 1;
        voterCount = 1;
        Machine machine = new Machine(1, 0);
        time.settle();

        machine.aheadMs = MONTH_MS;

        assertThat(machine.clock.retentionNowMs()).isEqualTo(trueMs());
        time.advance(HOURS_MS);
        assertThat(machine.clock.retentionNowMs()).isEqualTo(trueMs() + MONTH_MS);
    }

    private long trueMs() {
        return 1_800_000_000_000L + time.nowMs();
    }

    private final class Machine implements PeerNetwork {
        private final ClusterClock clock;
        private final ClockExchange exchange;
        private long aheadMs;

        Machine(int id, long aheadAtBootMs) {
            aheadMs = aheadAtBootMs;
            clock = new ClusterClock(() -> trueMs() + aheadMs, () -> time.nowMs() + id * MONTH_MS);
            exchange = new ClockExchange(
                    id,
                    clock,
                    this,
                    () -> IntStream.rangeClosed(1, voterCount).boxed().collect(Collectors.toSet()),
                    time.lane());
            listening.put(id, () -> ClockExchange.response(clock));
            ClusterImage image = ClusterImage.EMPTY;
            for (int node = 1; node <= nodeCount; node++)
                image = image.apply(
                        new Command.AddNode(new NodeImage(node, node, new Uuid(1, node), List.of(), null, true)));
            exchange.onImage(ImageDelta.whole(ClusterImage.EMPTY, image));
        }

        void assertRight() {
            assertThat(List.of(clock.nowMs(), clock.retentionNowMs())).containsOnly(trueMs());
            assertThat(clock.isInDoubt()).isFalse();
        }

        @Override
        public PeerConnection to(int nodeId, Purpose purpose) {
            return new PeerConnection() {
                @Override
                public CompletionStage<PeerResponse> send(
                        AbstractRequest.Builder<? extends AbstractRequest> request, int timeoutMs) {
                    Supplier<DescribeClusterResponse> peer = listening.get(nodeId);
                    return peer == null
                            ? CompletableFuture.failedStage(new DisconnectException())
                            : CompletableFuture.completedStage(new PeerResponse(peer.get(), () -> {}));
                }

                @Override
                public void onClosed(Consumer<Reason> told) {}
            };
        }

        @Override
        public PeerConnection to(HostPort address, Purpose purpose) {
            throw new UnsupportedOperationException();
        }

        @Override
        public void close() {}
    }
}
