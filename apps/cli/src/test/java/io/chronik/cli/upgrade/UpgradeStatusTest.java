package io.chronik.cli.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.StopCheck;
import io.chronik.admin.cluster.UpgradeProgress;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Three nodes go from a release with metadata version 3 to one with version 5. Node 1 is the controller.
class UpgradeStatusTest {
    private static final int OLD = 3;
    private static final int NEW = 5;
    private static final int DOWN = 0;
    private static final List<Node> NODES = List.of(new Node(1, "a", 1), new Node(2, "b", 1), new Node(3, "c", 1));
    private static final ClusterNodes MEMBERS = new ClusterNodes("c", 1, NODES);

    private static UpgradeProgress progress(int finalized, int... newest) {
        SortedMap<Integer, UpgradeProgress.Range> supported = new TreeMap<>();
        for (int i = 0; i < newest.length; i++) {
            if (newest[i] != DOWN) supported.put(i + 1, new UpgradeProgress.Range(1, newest[i]));
        }
        return new UpgradeProgress(finalized, supported);
    }

    private static UpgradeStatus status(int finalized, int... newest) {
        return UpgradeStatus.of(MEMBERS, progress(finalized, newest), Map.of(), "0.2.0", NEW);
    }

    private static RestartCheck check(UpgradeStatus status, List<Node> replicas, List<Node> isr) {
        var partition = new TopicPartitionInfo(0, isr.getFirst(), replicas, isr);
        var topics = List.of(new TopicDescription("t", false, List.of(partition)));
        return RestartCheck.of(
                status, new StopCheck(MEMBERS, List.of(1, 2, 3), List.of(1, 2, 3), topics, Map.of("t", 2)));
    }

    @Test
    void theControllerIsRestartedLast() {
        UpgradeStatus status = status(OLD, OLD, OLD, OLD);

        assertThat(status.state()).isEqualTo("not-started");
        assertThat(status.nextStep()).isEqualTo("restart node 2 with the new release, later nodes 3, 1");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0.2.0   | 0.1.0-SNAPSHOT | 0.1.0-SNAPSHOT | not-started | restart node 2
            0.2.0   | 0.2.0-SNAPSHOT | 0.2.0+a1       | in-progress | restart node 3
            0.9.0   | 0.9.0+ff       | 0.10.0+a1      | in-progress | restart node 3
            0.2.0   | 0.2.0+ff       | 0.2.0+a1       | finalized   | nothing to finalize
            unknown | unknown        | 0.2.0          | finalized   | nothing to finalize
            """)
    void withoutANewMetadataVersionTheReleasesDecide(
            String command, String others, String second, String state, String next) {
        var releases = Map.of(1, others, 2, second, 3, others);

        UpgradeStatus status = UpgradeStatus.of(MEMBERS, progress(NEW, NEW, NEW, NEW), releases, command, NEW);

        assertThat(status.state()).isEqualTo(state);
        assertThat(status.nextStep()).startsWith(next);
    }

    @Test
    void finalizingNamesEveryNodeThatIsBehindEvenWithForce() {
        assertThatThrownBy(() -> UpgradeFinalize.checkNodes(status(OLD, OLD, NEW, OLD), true))
                .hasMessageContaining("version 5 is not supported by the release on nodes 3, 1");
    }

    @Test
    void aNodeThatIsDownPreventsFinalizingUnlessForced() {
        UpgradeStatus status = status(OLD, NEW, NEW, DOWN);

        assertThat(status.state()).isEqualTo("in-progress");
        assertThatThrownBy(() -> UpgradeFinalize.checkNodes(status, false))
                .hasMessageContaining("no response from node 3");
        assertThatCode(() -> UpgradeFinalize.checkNodes(status, true)).doesNotThrowAnyException();
    }

    @Test
    void theWayBackIsOpenUntilTheVersionIsRaised() {
        UpgradeStatus before = status(OLD, NEW, NEW, NEW);
        UpgradeStatus after = status(NEW, NEW, NEW, NEW);

        assertThat(before.state()).isEqualTo("ready-to-finalize");
        assertThat(before.canRollBack()).isTrue();
        assertThat(before.enables()).hasSize(2);
        assertThat(after.state()).isEqualTo("finalized");
        assertThat(after.canRollBack()).isFalse();
    }

    @Test
    void healthMentionsAnUpgradeFromTheFirstNewNodeUntilItIsFinalized() {
        assertThat(progress(OLD, OLD, OLD, OLD).unfinished()).isEmpty();
        assertThat(progress(OLD, OLD, NEW, OLD).unfinished().orElseThrow()).contains("still runs on nodes 1, 3");
        assertThat(progress(OLD, NEW, NEW, NEW).unfinished().orElseThrow()).contains("not finalized");
        assertThat(progress(NEW, NEW, NEW, NEW).unfinished()).isEmpty();
    }

    @Test
    void theNextRestartWaitsForEveryNodeAndReplica() {
        UpgradeStatus allUp = status(OLD, OLD, NEW, OLD);

        assertThat(check(allUp, NODES, NODES).ready()).isTrue();
        assertThat(check(allUp, NODES, NODES.subList(0, 2)).problems())
                .containsExactly("replicas are missing from the ISR of partition t-0");
        assertThat(check(status(OLD, OLD, DOWN, OLD), NODES, NODES).problems())
                .containsExactly("no response from node 2");
    }

    @Test
    void downtimeThatWaitingCannotAvoidIsOnlyAWarning() {
        RestartCheck check = check(status(OLD, OLD, OLD, OLD), NODES.subList(2, 3), NODES.subList(2, 3));

        assertThat(check.ready()).isTrue();
        assertThat(check.warnings()).containsExactly("while node 3 restarts, partition t-0 would have no leader");
    }
}
