package io.chronik.server.trash;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TrashedTopic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class TrashCopiesTest {
    private static final Uuid ID = new Uuid(1, 1);

    @Test
    void anEmptyReplicaOutsideTheIsrCountsAsMissingIfAnotherHasRecords() {
        var state = new PartitionImage(List.of(1, 2, 3), List.of(3), 3, 0, 0);
        var topic = new TrashedTopic("orders", ID, 0, List.of(state, state), new TreeMap<>(), "");
        var empty = new TrashFiles.Copy(ID, Map.of(), Set.of());
        var behind = new TrashFiles.Copy(ID, Map.of(0, 100L), Set.of());

        var copies = new TrashCopies(Map.of(ID, Map.of(1, empty, 2, behind, 3, empty)), List.of());

        assertThat(copies.missing(topic)).isEqualTo(Map.of(1, Set.of(0), 2, Set.of(), 3, Set.of()));
    }
}
