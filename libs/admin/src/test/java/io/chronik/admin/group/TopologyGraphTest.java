package io.chronik.admin.group;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription;
import org.apache.kafka.clients.admin.StreamsGroupSubtopologyDescription.TopicInfo;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Processor;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Sink;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Source;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescription.Subtopology;
import org.apache.kafka.clients.admin.StreamsGroupTopologyDescriptionStatus;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.Node;
import org.junit.jupiter.api.Test;

class TopologyGraphTest {
    private static final TopicInfo TOPIC = new TopicInfo(4, 1, Map.of());

    @Test
    void eachNodeIsBelowItsPredecessorsWithItsTopicsAndStores() {
        // When
        TopologyGraph graph = described(
                new Sink("write", Optional.of("t"), Set.of(), Set.of()),
                new Processor("count", Set.of("counts"), Set.of("write"), Set.of()),
                new Source("read", Set.of("t"), Set.of("count", "write"), Set.of()));

        // Then
        assertThat(lines(graph.parts().getFirst()))
                .containsExactly(
                        "0 input t [read]",
                        "1 source read [count, write]",
                        "2 processor count [counts, write]",
                        "3 store counts []",
                        "3 sink write [t]",
                        "4 output t []");
    }

    @Test
    void cyclesAndUnknownSuccessorsLoseNoNode() {
        // When
        TopologyGraph graph = described(
                new Processor("a", Set.of(), Set.of("a", "b", "missing"), Set.of()),
                new Processor("b", Set.of(), Set.of("a"), Set.of()));

        // Then
        assertThat(lines(graph.parts().getFirst())).containsExactly("0 processor a [a, b]", "1 processor b [a]");
    }

    @Test
    void withoutADescriptionTheTopicsOfEachSubtopologyAreShown() {
        // When
        TopologyGraph graph = TopologyGraph.of(group(Optional.empty()));

        // Then
        assertThat(graph.described()).isFalse();
        assertThat(graph.parts())
                .map(TopologyGraphTest::lines)
                .containsExactly(
                        List.of("0 input in [Subtopology 9]", "1 processor Subtopology 9 [words]", "2 output words []"),
                        List.of(
                                "0 input words [Subtopology 10]",
                                "1 processor Subtopology 10 [log]",
                                "2 changelog log []"));
    }

    private static TopologyGraph described(StreamsGroupTopologyDescription.Node... nodes) {
        return TopologyGraph.of(group(Optional.of(
                new StreamsGroupTopologyDescription(List.of(new Subtopology("0", List.of(nodes))), List.of()))));
    }

    private static StreamsGroupDescription group(Optional<StreamsGroupTopologyDescription> description) {
        return new StreamsGroupDescription(
                "app",
                1,
                1,
                0,
                List.of(
                        new StreamsGroupSubtopologyDescription(
                                "10", List.of(), List.of(), Map.of("log", TOPIC), Map.of("words", TOPIC)),
                        new StreamsGroupSubtopologyDescription(
                                "9", List.of("in"), List.of("words"), Map.of(), Map.of())),
                List.of(),
                GroupState.EMPTY,
                Node.noNode(),
                Set.of(),
                description,
                description.isPresent()
                        ? StreamsGroupTopologyDescriptionStatus.AVAILABLE
                        : StreamsGroupTopologyDescriptionStatus.NOT_STORED,
                Optional.empty());
    }

    private static List<String> lines(TopologyGraph.Part part) {
        return part.nodes().stream()
                .map(node -> node.depth() + " " + node.kind() + " " + node.name() + " "
                        + node.successors().stream()
                                .map(index -> part.nodes().get(index).name())
                                .toList())
                .toList();
    }
}
