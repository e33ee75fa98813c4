package io.chronik.links.fetch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;

class LinkThrottleTest {
    private static final long RATE = 3_000_000;
    private static final long GREEDY = Long.MAX_VALUE;
    private static final int SECONDS = 100;
    private static final Percentage CLOSELY = Percentage.withPercentage(4);

    @Test
    void busyNodesShareTheRateEqually() {
        assertThat(rates(GREEDY, GREEDY, GREEDY))
                .allSatisfy(rate -> assertThat(rate).isCloseTo(RATE / 3, CLOSELY));
    }

    @Test
    void oneBusyNodeGetsWhatTheOthersLeave() {
        List<Long> rates = rates(GREEDY, 0, 400_000);

        assertThat(rates.get(0)).isCloseTo(RATE - 400_000, CLOSELY);
        assertThat(rates.get(2)).isCloseTo(400_000, CLOSELY);
    }

    @Test
    void aBatchThatIsLargerThanTheRateIsPaidForAfterwards() {
        LinkThrottle throttle = new LinkThrottle(0);
        throttle.configure(1_000, Set.of(), 0);

        throttle.onReceived(10_000, 0);

        assertThat(throttle.delayMs(0)).isBetween(10_000L, 10_001L);
    }

    @Test
    void removingTheThrottleForgivesItsDebt() {
        LinkThrottle throttle = new LinkThrottle(0);
        throttle.configure(1_000, Set.of(), 0);
        throttle.onReceived(10_000, 0);

        throttle.configure(0, Set.of(), 1);

        assertThat(throttle.delayMs(1)).isZero();
        assertThat(throttle.fetchBytes(1 << 20)).isEqualTo(1 << 20);
    }

    /// The bytes per second that each node copies, when records arrive for it at `arrivals` bytes per second.
    private static List<Long> rates(long... arrivals) {
        List<LinkThrottle> nodes = new ArrayList<>();
        for (int node = 0; node < arrivals.length; node++) {
            Set<Integer> peers = new TreeSet<>(Set.of(0, 1, 2));
            peers.remove(node);
            nodes.add(new LinkThrottle(0));
            nodes.get(node).configure(RATE, peers, 0);
        }
        long[] copied = new long[arrivals.length];
        for (long nowMs = 10; nowMs <= SECONDS * 1_000; nowMs += 10) {
            for (int node = 0; node < arrivals.length; node++) {
                LinkThrottle throttle = nodes.get(node);
                long backlog = arrivals[node] == GREEDY ? GREEDY : arrivals[node] * nowMs / 1_000 - copied[node];
                if (throttle.delayMs(nowMs) == 0) {
                    long bytes = Math.min(backlog, throttle.fetchBytes(4 << 20));
                    throttle.onReceived(bytes, nowMs);
                    copied[node] += bytes;
                }
                if (nowMs % 1_000 != 0) continue;
                long demand = throttle.endPeriod(nowMs);
                for (LinkThrottle other : nodes) other.onPeerDemand(node, demand, nowMs);
            }
        }
        List<Long> rates = new ArrayList<>();
        for (long bytes : copied) rates.add(bytes / SECONDS);
        return rates;
    }
}
