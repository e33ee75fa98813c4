package io.chronik.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TrashCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RolloutPlanTest {
    private static final Uuid TOPIC = new Uuid(7, 7);
    private static final List<Integer> THREE = List.of(0, 1, 2);

    private final NavigableMap<Integer, Pod> pods = new TreeMap<>();
    private final List<Integer> voters = new ArrayList<>(THREE);
    private final List<Integer> stopped = new ArrayList<>();
    private final List<Integer> deletedServices = new ArrayList<>();
    private ClusterImage image = ClusterImage.EMPTY;
    private Set<Integer> ownDrains = Set.of();
    private int replicas;
    private boolean restartsUnreplicated;

    private void given(int nodes, List<Integer> assigned, List<Integer> isr) {
        replicas = nodes;
        for (int id = 0; id < nodes; id++) {
            register(id, "c-" + id + ".c-nodes");
            pod(id, Pod.State.AVAILABLE, false);
        }
        apply(new Command.CreateTopic("t", TOPIC, List.of(PartitionImage.fresh(assigned, isr)), new TreeMap<>()));
    }

    private void register(int id, String host) {
        var endpoint = new NodeImage.Endpoint("CONTROLLER", "PLAINTEXT", host, 9093);
        apply(new Command.AddNode(new NodeImage(id, id + 1L, new Uuid(1, id), List.of(endpoint), null, false)));
    }

    private void apply(Command command) {
        image = image.apply(command);
    }

    private void pod(int id, Pod.State state, boolean isOutdated) {
        pods.put(id, new Pod(id, "uid", state, isOutdated, Pod.Hold.NONE));
    }

    private void update() {
        pods.replaceAll((id, pod) -> new Pod(id, pod.uid(), pod.state(), true, pod.hold()));
    }

    private void end(int id) {
        pods.remove(id);
        apply(new Command.FenceNode(id, id + 1L));
    }

    private void moveTo(List<Integer> nodes) {
        apply(new Command.AssignPartition(TOPIC, 0, new PartitionImage(nodes, nodes, nodes.getFirst(), 1, 1)));
    }

    private List<Pod.Hold> holds() {
        settle();
        return pods.values().stream().map(Pod::hold).toList();
    }

    /// Takes the planned steps until there are none, and returns what the plan then waits for.
    private String settle() {
        for (int round = 0; round < 50; round++) {
            var plan = new RolloutPlan(
                    new Release("c", replicas, pods, restartsUnreplicated, ownDrains, ""),
                    new ClusterState(image, voters, voters, _ -> 2));
            if (plan.steps().isEmpty()) return String.join("; ", plan.waits());
            plan.steps().forEach(this::take);
        }
        throw new AssertionError("the plan does not settle");
    }

    private void take(RolloutStep step) {
        switch (step) {
            case RolloutStep.SetHold(Pod pod, Pod.Hold hold) ->
                pods.put(pod.id(), new Pod(pod.id(), pod.uid(), pod.state(), pod.isOutdated(), hold));
            case RolloutStep.Stop(Pod pod) -> {
                if (replicas > 0)
                    assertThat(pods.values())
                            .as("pods that can be evicted")
                            .noneMatch(other -> other.isReady() && other.hold() == Pod.Hold.NONE);
                stopped.add(pod.id());
                pod(pod.id(), Pod.State.TERMINATING, pod.isOutdated());
            }
            case RolloutStep.SetOwnDrains(Set<Integer> nodes) -> ownDrains = nodes;
            case RolloutStep.SetDrain(int node, boolean isOn) -> {
                assertThat(ownDrains).contains(node);
                apply(new Command.DrainNode(node, isOn));
            }
            case RolloutStep.RemoveVoter(int node) -> voters.remove(Integer.valueOf(node));
            case RolloutStep.DeleteService(int node) -> deletedServices.add(node);
            case RolloutStep.Unregister(int node) -> apply(new Command.RemoveNode(node, node + 1L));
        }
    }

    @Test
    void anUpdateRestartsThePodsOneByOneFromTheLast() {
        given(3, THREE, THREE);
        update();
        for (int id : THREE.reversed()) {
            settle();
            pods.remove(id);
            for (Pod.State state : Pod.State.values()) {
                settle();
                assertThat(stopped).isEqualTo(THREE.reversed().subList(0, 3 - id));
                pod(id, state, false);
            }
        }
        assertThat(holds()).containsOnly(Pod.Hold.NONE);
    }

    @Test
    void anUpdateReplacesAPodThatIsDownAndThenWaitsForIt() {
        given(3, THREE, List.of(1, 2));
        pod(0, Pod.State.DOWN, false);
        update();
        settle();
        pod(0, Pod.State.DOWN, false);
        assertThat(settle()).isEqualTo("the restart of c-2 waits: c-0 is not available");
        assertThat(stopped).containsExactly(0);
    }

    @Test
    void aLaggingReplicaHoldsUpdatesAndEvictionsAlthoughAllPodsAreReady() {
        given(3, THREE, List.of(1, 2));
        assertThat(holds()).containsExactly(Pod.Hold.NONE, Pod.Hold.NEEDED, Pod.Hold.NEEDED);
        update();
        restartsUnreplicated = true;
        assertThat(settle()).contains("partition t-0 would have too few in-sync replicas");
        assertThat(stopped).isEmpty();
        moveTo(THREE);
        settle();
        assertThat(stopped).containsExactly(2);
    }

    @Test
    void aPodThatIsNotReadyStaysIfTheQuorumNeedsItsVote() {
        given(3, THREE, List.of(0));
        pod(1, Pod.State.UNREADY, false);
        pod(2, Pod.State.UNREADY, false);
        update();
        assertThat(settle()).isEqualTo("the restart of c-2 waits: the metadata quorum would lose its majority");
        assertThat(stopped).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aPartitionWithoutASpareReplicaIsInterruptedOnlyIfThatIsAllowed(int factor) {
        List<Integer> assigned = THREE.reversed().subList(0, factor);
        given(3, assigned, assigned);
        update();
        assertThat(settle()).contains("partition t-0");
        assertThat(stopped).isEmpty();
        restartsUnreplicated = true;
        settle();
        assertThat(stopped).containsExactly(2);
    }

    @Test
    void aSingleNodeDoesNotWait() {
        given(1, List.of(0), List.of(0));
        assertThat(holds()).containsOnly(Pod.Hold.NONE);
        update();
        settle();
        assertThat(stopped).containsExactly(0);
    }

    @Test
    void aScaleDownStopsANodeOnlyWhenItHasNeitherReplicasNorAVote() {
        given(5, List.of(0, 3, 4), List.of(0, 3, 4));
        voters.add(4);
        replicas = 3;
        assertThat(settle()).contains("the removal of c-4 waits: it has 1 replicas left to move");
        assertThat(holds()).containsOnly(Pod.Hold.SCALING);
        assertThat(stopped).isEmpty();
        assertThat(deletedServices).isEmpty();

        moveTo(THREE);
        settle();
        assertThat(stopped).containsExactly(4, 3);
        assertThat(deletedServices).containsExactly(4, 3);
        assertThat(voters).isEqualTo(THREE);

        end(3);
        end(4);
        assertThat(settle()).isEmpty();
        assertThat(image.nodes()).containsOnlyKeys(THREE);
        assertThat(ownDrains).isEmpty();
        assertThat(holds()).containsOnly(Pod.Hold.NONE);
    }

    @Test
    void aPodThatIsDownCanBeEvictedDuringAScaleDownUnlessItWouldNotComeBack() {
        given(4, List.of(0, 1, 3), List.of(0, 1));
        replicas = 3;
        pod(2, Pod.State.DOWN, false);
        pod(3, Pod.State.DOWN, false);
        assertThat(holds()).containsExactly(Pod.Hold.SCALING, Pod.Hold.SCALING, Pod.Hold.NONE, Pod.Hold.SCALING);
    }

    @Test
    void withoutAQuorumOnlyAPodThatIsDownLosesItsHold() {
        pods.put(0, new Pod(0, "uid", Pod.State.DOWN, false, Pod.Hold.NONE));
        pods.put(1, new Pod(1, "uid", Pod.State.DOWN, false, Pod.Hold.NEEDED));
        pods.put(2, new Pod(2, "uid", Pod.State.UNREADY, true, Pod.Hold.NEEDED));
        RolloutPlan.withoutQuorum(new Release("c", 3, pods, false, ownDrains, ""))
                .forEach(this::take);
        assertThat(pods.values()).extracting(Pod::hold).containsExactly(Pod.Hold.NONE, Pod.Hold.NONE, Pod.Hold.NEEDED);
        assertThat(stopped).isEmpty();
    }

    @Test
    void theLastCopyOfADeletedTopicKeepsItsNode() {
        given(5, List.of(3, 4), List.of(3, 4));
        apply(new TrashCommand.TrashTopic(TOPIC, 1));
        replicas = 3;
        assertThat(settle()).contains("a last copy of the deleted topic t");
        assertThat(stopped).isEmpty();
    }

    @Test
    void aNodeWhosePodIsGoneIsDrainedBeforeItIsUnregistered() {
        given(4, List.of(0, 1, 3), List.of(0, 1));
        replicas = 3;
        end(3);
        assertThat(settle()).contains("1 replicas left");
        moveTo(THREE);
        settle();
        assertThat(image.nodes()).containsOnlyKeys(THREE);
    }

    @Test
    void scalingUpAgainCancelsOnlyTheDrainsOfTheScaleDown() {
        given(5, List.of(0, 3, 4), List.of(0, 3, 4));
        apply(new Command.DrainNode(4, true));
        replicas = 3;
        settle();
        replicas = 5;
        assertThat(settle()).isEmpty();
        assertThat(image.nodes().values())
                .filteredOn(NodeImage::draining)
                .extracting(NodeImage::id)
                .containsExactly(4);
    }

    @Test
    void aNodeOutsideOfTheReleaseIsLeftAlone() {
        given(3, THREE, THREE);
        register(7, "elsewhere");
        assertThat(settle()).isEmpty();
        assertThat(image.nodes().values()).hasSize(4).noneMatch(NodeImage::draining);
    }

    @Test
    void scalingToZeroStopsAllPodsAndDrainsNone() {
        given(4, THREE, THREE);
        replicas = 0;
        settle();
        assertThat(stopped).containsExactly(3, 2, 1, 0);
        assertThat(image.nodes().values()).noneMatch(NodeImage::draining);
    }
}
