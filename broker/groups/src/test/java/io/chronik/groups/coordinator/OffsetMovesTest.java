package io.chronik.groups.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TrashCommand;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.coordinator.group.OffsetAndMetadata;
import org.junit.jupiter.api.Test;

class OffsetMovesTest {
    private static final Uuid ORDERS = new Uuid(5, 5);
    private static final ClusterImage RESTORED = ClusterImage.EMPTY
            .apply(new Command.CreateTopic(
                    "orders", ORDERS, List.of(PartitionImage.fresh(List.of(1), List.of(1))), new TreeMap<>()))
            .apply(new TrashCommand.TrashTopic(ORDERS, 0))
            .apply(new TrashCommand.RestoreTopic(ORDERS, ORDERS, "orders", new TreeMap<>()))
            .at(10);

    private final OffsetMoves moves = new OffsetMoves("group", Map.of("trash:" + ORDERS + ":2", at(3)), RESTORED, 0);

    private static Map<Integer, OffsetAndMetadata> at(long offset) {
        return Map.of(0, new OffsetAndMetadata(offset, OptionalInt.empty(), "", 0, OptionalLong.empty(), ORDERS));
    }

    @Test
    void aParkedOffsetIsWrittenBackAndRemoved() {
        assertThat(moves.records()).hasSize(2);
        assertThat(moves.postponed()).isEmpty();
    }

    @Test
    void itWaitsForATransactionWhoseOffsetItWouldOverride() {
        var _ = moves.defer(Map.of("orders", at(4)));

        assertThat(moves.records()).isEmpty();
        assertThat(moves.postponed()).hasSize(1);
    }
}
