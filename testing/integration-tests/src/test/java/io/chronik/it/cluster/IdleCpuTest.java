package io.chronik.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.cluster.load.Pace;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

@Order(5) // It waits: others work meanwhile.
class IdleCpuTest extends ClusterTestBase {
    private static final int SECONDS = 20;

    /// What idles runs a few times a second, so it takes this long until it is compiled.
    private static final int WARM_UP_SECONDS = 45;

    /// Of what a node's start took, twice the usual. In seconds both depend on the machine and on who else works there;
    /// the bench has the promise of 1.5 % of a core.
    private static final double LIMIT = 0.9;

    @Test
    void idleNodesUseLittle() {
        cluster.createTopic("idle", 12, 3);
        Map<Integer, Double> start = used();
        Pace.park(WARM_UP_SECONDS * 1_000_000_000L);
        Map<Integer, Double> before = used();
        Pace.park(SECONDS * 1_000_000_000L);
        Map<Integer, Double> idle = used();
        before.forEach((id, seconds) -> idle.merge(id, -seconds, Double::sum));
        System.out.println("cluster: CPU seconds of the nodes' starts " + start + ", of " + SECONDS + " idle " + idle);
        start.forEach((id, seconds) -> assertThat(idle.get(id)).as("node " + id).isLessThan(LIMIT * seconds));
    }

    private Map<Integer, Double> used() {
        Map<Integer, Double> used = new TreeMap<>();
        cluster.ids().forEach(id -> used.put(id, cluster.node(id).cpuSeconds()));
        return used;
    }
}
