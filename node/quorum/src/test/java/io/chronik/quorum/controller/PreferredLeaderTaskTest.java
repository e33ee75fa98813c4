package io.chronik.quorum.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.controller.Decision;
import java.util.Collections;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class PreferredLeaderTaskTest {
    private static final long CHECK_MS = 30_000;
    private static final int PARTITIONS = 3_500;

    private final VirtualTime time = new VirtualTime();
    private ClusterImage image = ClusterImage.EMPTY
            .apply(node(1))
            .apply(node(2))
            .apply(new Command.CreateTopic(
                    "orders",
                    Uuid.ONE_UUID,
                    Collections.nCopies(PARTITIONS, new PartitionImage(List.of(1, 2), List.of(1, 2), 2, 1, 1)),
                    new TreeMap<>()));
    private int decisions;
    private final PreferredLeaderTask task = new PreferredLeaderTask(time.lane(), this::decide, () -> image, CHECK_MS);

    @Test
    void thousandsOfLeadersReturnInBatchesRightAfterTheSecondCheck() {
        // Given
        task.begin();
        time.advance(2 * CHECK_MS);
        long firstBatch = ledByPreferred();

        // When
        time.advance(CHECK_MS / 2);

        // Then
        assertThat(firstBatch).isEqualTo(1_000);
        assertThat(ledByPreferred()).isEqualTo(PARTITIONS);
        assertThat(decisions).as("two checks, and three more batches").isEqualTo(5);
    }

    @Test
    void aBacklogEndsWithTheControllersTerm() {
        // Given
        task.begin();
        time.advance(2 * CHECK_MS);

        // When
        task.end();
        time.advance(2 * CHECK_MS);

        // Then
        assertThat(ledByPreferred()).isEqualTo(1_000);
    }

    private CompletableFuture<Boolean> decide(Function<ClusterImage, Decision<Boolean>> decision) {
        decisions++;
        Decision<Boolean> decided = decision.apply(image);
        for (Command command : decided.commands()) image = image.apply(command);
        return CompletableFuture.completedFuture(decided.reply());
    }

    private long ledByPreferred() {
        return image.topic("orders").orElseThrow().partitions().stream()
                .filter(partition -> partition.leader() == 1)
                .count();
    }

    private static Command node(int id) {
        return new Command.AddNode(new NodeImage(id, id, new Uuid(1, id), List.of(), null, false));
    }
}
