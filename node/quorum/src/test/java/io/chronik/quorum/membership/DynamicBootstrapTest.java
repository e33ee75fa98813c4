package io.chronik.quorum.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.ClusterConfig;
import io.chronik.host.config.HostPort;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.quorum.directory.BootstrapNode;
import io.chronik.quorum.membership.StaticBootstrap.Action;
import io.chronik.quorum.membership.StaticBootstrap.PeerState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// New nodes with `controller.quorum.bootstrap.servers`, from their variables to their decision. Node N is at n-N:9093,
/// a name that it does not know as its own.
class DynamicBootstrapTest {
    private static final String STANDALONE = "--standalone";
    private static final String JOINS = "--no-initial-controllers";
    private static final String INITIAL = "--initial-controllers 1@n-1:9093:AAAAAAAAQACAAAAAAAABAQ,"
            + "2@n-2:9093:AAAAAAAAQACAAAAAAAABAg,3@n-3:9093:AAAAAAAAQACAAAAAAAABAw";

    private record Started(int id, int place, ClusterConfig cluster) {
        Uuid directory() {
            return new Uuid(7, place);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", STANDALONE, INITIAL})
    void theLowestIdBootstrapsWithAllOthersAsVoters(String format) {
        List<Started> nodes = List.of(node(1, format, 1, 2, 3), node(2, format, 3, 2, 1), node(3, format, 2, 1, 3));
        assertThat(founders(nodes)).isEqualTo(Map.of(1, List.of(2, 3)));
    }

    @Test
    void aStandaloneNodeBootstrapsAloneWhateverItsId() {
        List<Started> nodes = List.of(node(1, JOINS, 1, 2, 3), node(2, STANDALONE, 1, 2, 3), node(3, JOINS, 2));
        assertThat(founders(nodes)).isEqualTo(Map.of(2, List.of()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", STANDALONE, INITIAL})
    void aNodeThatLostItsDiskWaitsForTheOthersAndJoinsThem(String format) {
        Started first = node(1, format, 1, 2, 3);
        Map<HostPort, PeerState> answers = answers(List.of(first, node(2, format, 1, 2, 3)));
        assertThat(next(first, answers).toString()).contains("Wait", "n-3:9093");

        answers.put(at(3), new PeerState.Member("ours"));
        assertThat(next(first, answers)).isEqualTo(new Action.Join("ours"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", STANDALONE, JOINS, INITIAL})
    void aLaterNodeWithTheSameListOnlyJoins(String format) {
        Started later = node(0, format, 1, 2, 3);
        List<Started> nodes = List.of(later, node(1, "", 1, 2, 3), node(2, "", 1, 2, 3), node(3, "", 1, 2, 3));
        assertThat(founders(nodes)).containsOnlyKeys(1);
        assertThat(next(later, Map.of(at(2), new PeerState.Member("ours")))).isEqualTo(new Action.Join("ours"));
    }

    @Test
    void nodesThatAllOnlyJoinSayWhatToDo() {
        List<Started> nodes = List.of(node(1, JOINS, 1, 2), node(2, JOINS, 1, 2));
        assertThat(next(nodes.getFirst(), answers(nodes)).toString()).contains("start one with --standalone");
    }

    @Test
    void nodesWithOneIdBootstrapNothing() {
        ClusterConfig same = node(1, "", 1, 2).cluster();
        List<Started> nodes = List.of(new Started(1, 1, same), new Started(1, 2, same));
        assertThat(founders(nodes)).isEmpty();
        assertThat(next(nodes.getFirst(), answers(nodes)).toString()).contains("another node.id");
    }

    @Test
    void aSingleNameMayBeALoadBalancerSoReachingOneselfThereIsNotEnough() {
        assertThat(founders(List.of(node(1, "", 1)))).isEmpty();
        assertThat(founders(List.of(node(1, STANDALONE, 1)))).containsOnlyKeys(1);
    }

    /// Every combination of format options and lists of three nodes.
    @Test
    void twoNodesNeverBootstrapWhenOneListsTheOtherOrTheyShareAVoter() {
        List<List<Started>> variants = new ArrayList<>();
        for (int id = 1; id <= 3; id++) {
            List<Started> ofNode = new ArrayList<>();
            for (String format : List.of("", STANDALONE, JOINS))
                for (int bits = 1; bits < 8; bits++) ofNode.add(node(id, format, places(bits)));
            variants.add(ofNode);
        }
        for (Started one : variants.get(0))
            for (Started two : variants.get(1))
                for (Started three : variants.get(2)) assertSeparate(List.of(one, two, three));
    }

    private static void assertSeparate(List<Started> nodes) {
        Map<Integer, List<Integer>> founders = founders(nodes);
        List<Integer> voters = new ArrayList<>(founders.keySet());
        founders.values().forEach(voters::addAll);
        assertThat(voters).as("%s", nodes).doesNotHaveDuplicates();
        for (int one : founders.keySet())
            for (int other : founders.keySet())
                if (one != other)
                    assertThat(nodes.get(one - 1).cluster().members())
                            .as("%s", nodes)
                            .doesNotContain(at(other));
    }

    private static int[] places(int bits) {
        return IntStream.rangeClosed(1, 3)
                .filter(place -> (bits >> (place - 1) & 1) == 1)
                .toArray();
    }

    /// The nodes that bootstrap a cluster while all are new, each with its other voters.
    private static Map<Integer, List<Integer>> founders(List<Started> nodes) {
        Map<HostPort, PeerState> answers = answers(nodes);
        Map<Integer, List<Integer>> founders = new TreeMap<>();
        for (Started node : nodes)
            if (next(node, answers) instanceof Action.Bootstrap(List<BootstrapNode> others))
                founders.put(node.id(), others.stream().map(BootstrapNode::id).toList());
        return founders;
    }

    private static Map<HostPort, PeerState> answers(List<Started> nodes) {
        Map<HostPort, PeerState> answers = new HashMap<>();
        for (Started node : nodes) {
            var response = ClusterDiscovery.response(Optional.empty(), node.id(), node.directory(), at(node.place()));
            answers.put(
                    at(node.place()),
                    ClusterDiscovery.read(ClusterDiscovery.withCandidacy(
                            response, node.cluster().dynamicQuorum())));
        }
        return answers;
    }

    private static Action next(Started node, Map<HostPort, PeerState> all) {
        ClusterDiscovery.Policy rule = ClusterDiscovery.policy(node.id(), node.directory(), node.cluster());
        Map<HostPort, PeerState> asked = new HashMap<>(all);
        asked.keySet().retainAll(rule.targets());
        return rule.next(asked);
    }

    private static Started node(int id, String format, int... list) {
        Map<String, String> environment = Map.of(
                "KAFKA_NODE_ID",
                String.valueOf(id),
                "KAFKA_CHRONIK_INSECURE_LISTENER_ALLOW",
                "true",
                "KAFKA_LISTENERS",
                "PLAINTEXT://10.0.0." + id + ":9092,CONTROLLER://10.0.0." + id + ":9093",
                "KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS",
                IntStream.of(list).mapToObj(place -> at(place).toString()).collect(Collectors.joining(",")),
                "STORAGE_FORMAT_ARGS",
                format);
        var loader = new NodeConfigLoader(new KafkaConfigCatalog());
        return new Started(
                id,
                id,
                loader.load(null, environment, List.of(), StartFlags.NONE).cluster());
    }

    private static HostPort at(int place) {
        return new HostPort("n-" + place, 9093);
    }
}
