package io.chronik.search.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.NodeImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class IndexPlacementTest {
    private final Random random = new Random(1);
    private final List<Uuid> topics = Stream.generate(() -> new Uuid(random.nextLong(), random.nextLong()))
            .limit(1_000)
            .toList();

    private static NodeImage node(int id, NodeImage.State state, boolean isDraining, short newestVersion) {
        return new NodeImage(
                id,
                1,
                Uuid.ZERO_UUID,
                Uuid.ZERO_UUID,
                List.of(),
                null,
                state,
                isDraining,
                0,
                new MetadataVersions.Supported((short) 1, newestVersion));
    }

    private static List<NodeImage> nodes(int count, Integer... fenced) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(id -> node(
                        id,
                        List.of(fenced).contains(id) ? NodeImage.State.FENCED : NodeImage.State.ACTIVE,
                        false,
                        MetadataVersions.TIERS))
                .toList();
    }

    @Test
    void copiesAreSpreadEvenly() {
        Map<Integer, Long> counts = topics.stream()
                .flatMap(topic ->
                        IndexPlacement.holders(topic, nodes(6), 3).stream().distinct())
                .collect(Collectors.groupingBy(node -> node, Collectors.counting()));

        assertThat(counts).hasSize(6).allSatisfy((_, count) -> assertThat(count).isBetween(450L, 550L));
    }

    @Test
    void newNodeTakesCopiesAndNoOthersMove() {
        for (Uuid topic : topics) {
            List<Integer> after = new ArrayList<>(IndexPlacement.holders(topic, nodes(6).reversed(), 3));
            after.removeAll(IndexPlacement.holders(topic, nodes(5), 3));
            assertThat(after).isSubsetOf(6);
        }
    }

    @Test
    void fencedNodeKeepsItsPlaceAndGetsAStandInOnlyIfNoCopyIsLeft() {
        Uuid topic = topics.getFirst();
        List<Integer> ranking = IndexPlacement.holders(topic, nodes(4), 9);

        assertThat(IndexPlacement.holders(topic, nodes(4, ranking.get(0)), 2)).isEqualTo(ranking.subList(0, 2));
        assertThat(IndexPlacement.holders(topic, nodes(4, ranking.get(0), ranking.get(1)), 2))
                .isEqualTo(ranking.subList(0, 3));
    }

    @Test
    void drainingNodesComeLastAndOldReleasesNever() {
        List<NodeImage> nodes = List.of(
                node(1, NodeImage.State.ACTIVE, true, MetadataVersions.TIERS),
                node(2, NodeImage.State.ACTIVE, false, MetadataVersions.SECURITY),
                node(3, NodeImage.State.ACTIVE, false, MetadataVersions.TIERS));

        assertThat(topics)
                .allSatisfy(topic ->
                        assertThat(IndexPlacement.holders(topic, nodes, 3)).containsExactly(3, 1));
    }
}
