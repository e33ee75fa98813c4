package io.chronik.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.DynamicQuorum;
import io.chronik.host.config.HostPort;
import io.chronik.quorum.directory.BootstrapNode;
import io.chronik.quorum.directory.UnusableDataDirectory;
import io.chronik.quorum.membership.StaticBootstrap.Action;
import io.chronik.quorum.membership.StaticBootstrap.PeerState;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class StaticBootstrapTest {
    private static final PeerState SILENCE = new PeerState.NoResponse();
    private static final PeerState OURS = new PeerState.Member("ours");

    @Test
    void whoIsAloneFoundsWithoutAsking() {
        // When
        StaticBootstrap alone = new StaticBootstrap(1, new TreeMap<>(), List.of());
        StaticBootstrap onlyInItsList = new StaticBootstrap(1, new TreeMap<>(Map.of(1, at(1))), List.of());

        // Then
        assertThat(alone.targets()).isEmpty();
        assertThat(alone.next(Map.of())).isEqualTo(new Action.Bootstrap(List.of()));
        assertThat(onlyInItsList.targets()).isEmpty();
        assertThat(onlyInItsList.next(Map.of())).isEqualTo(new Action.Bootstrap(List.of()));
    }

    @Test
    void theFounderFoundsOnceAllOthersKnowOfNoCluster() {
        assertThat(next(1, looking(2), looking(3))).isEqualTo(new Action.Bootstrap(List.of(fresh(2), fresh(3))));
    }

    @Test
    void theFounderWaitsForOneThatIsSilent() {
        assertThat(next(1, looking(2), SILENCE)).isEqualTo(new Action.Wait(List.of("node 3 at host-3:9093")));
    }

    @Test
    void aFounderThatLostItsDiskJoinsWhatTheOthersAreIn() {
        assertThat(next(1, looking(2), OURS)).isEqualTo(new Action.Join("ours"));
        assertThat(next(1, SILENCE, OURS)).isEqualTo(new Action.Join("ours"));
    }

    @Test
    void aFounderThatLostItsDiskWaitsWhileTheOthersAreDown() {
        assertThat(next(1, SILENCE, SILENCE)).isInstanceOf(Action.Wait.class);
    }

    @Test
    void twoEmptyDisksJoinTheOneThatIsFull() {
        assertThat(next(2, OURS, looking(3))).isEqualTo(new Action.Join("ours"));
        assertThat(next(1, looking(2), OURS)).isEqualTo(new Action.Join("ours"));
    }

    @Test
    void whoIsNotTheFounderNeverFounds() {
        assertThat(next(2, looking(1), looking(3)))
                .isEqualTo(new Action.Wait(List.of("node 1 at host-1:9093 to bootstrap the cluster")));
        assertThat(next(3, SILENCE, SILENCE)).isInstanceOf(Action.Wait.class);
    }

    @Test
    void anotherNodeAtTheAddressIsNotTheOneListed() {
        assertThat(next(1, looking(2), looking(2)))
                .isEqualTo(new Action.Wait(List.of("node 3 at host-3:9093, where node 2 is")));
    }

    @Test
    void nodesOfTwoClustersAreRefused() {
        assertThatThrownBy(() -> next(1, OURS, new PeerState.Member("theirs")))
                .isInstanceOf(UnusableDataDirectory.class)
                .hasMessageContaining("different clusters")
                .hasMessageContaining("theirs=host-3:9093");
    }

    @Test
    void whoJoinsTakesAnyMembersWordAndNeverFounds() {
        // Given
        StaticBootstrap joining = new StaticBootstrap(7, new TreeMap<>(), List.of(at(1), at(2)));

        // Then
        assertThat(joining.next(Map.of(at(2), OURS))).isEqualTo(new Action.Join("ours"));
        assertThat(joining.next(Map.of(at(1), looking(1), at(2), looking(2)))).isInstanceOf(Action.Wait.class);
        assertThat(joining.next(Map.of())).isInstanceOf(Action.Wait.class);
    }

    /// What node `self` of 1, 2 and 3 does with the answers of the other two, in their order.
    private static Action next(int self, PeerState first, PeerState second) {
        TreeMap<Integer, HostPort> founders = new TreeMap<>(Map.of(1, at(1), 2, at(2), 3, at(3)));
        StaticBootstrap formation = new StaticBootstrap(self, founders, List.of());
        Map<HostPort, PeerState> answers = new HashMap<>();
        answers.put(formation.targets().get(0), first);
        answers.put(formation.targets().get(1), second);
        return formation.next(answers);
    }

    private static PeerState.Discovering looking(int id) {
        return new PeerState.Discovering(fresh(id), DynamicQuorum.OTHER_RULE);
    }

    private static BootstrapNode fresh(int id) {
        return new BootstrapNode(id, new Uuid(7, id), at(id));
    }

    private static HostPort at(int id) {
        return new HostPort("host-" + id, 9093);
    }
}
