package io.chronik.links.node;

import static io.chronik.server.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.group.OffsetReset;
import io.chronik.admin.group.ResetTarget;
import io.chronik.admin.link.LinkSpec;
import io.chronik.admin.link.verify.ClusterReader.Committed;
import io.chronik.admin.link.verify.ClusterReader.Group;
import io.chronik.admin.link.verify.DirectReader;
import io.chronik.metadata.controller.recovery.LostHistory;
import io.chronik.protocol.NodeClient;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class StaleCommitTest {
    @Test
    void aCommitBeyondItsEpochIsCopiedAsWhereItsConsumerWouldGoOn(@TempDir Path directory) {
        try (LocalCluster source = new LocalCluster(directory.resolve("source"), 1);
                LocalCluster target = new LocalCluster(directory.resolve("target"), 1)) {
            // Given that epoch 0 ends at offset 3, as if an unclean election had truncated it
            source.createTopic("orders", 1, Map.of());
            source.produce("orders", 3);
            source.restart();
            source.produce("orders", 7);
            source.commit("stale", "orders", new OffsetAndMetadata(8, Optional.of(0), ""));
            source.commit("valid", "orders", new OffsetAndMetadata(2, Optional.of(0), ""));
            source.commit("plain", "orders", new OffsetAndMetadata(8));

            // When
            target.links.create("dr", LinkSpec.of(source.address(), Map.of()));
            eventually(() -> assertThat(target.endOffset("orders")).isEqualTo(10));
            try (NodeClient nodes = new NodeClient(source.properties())) {
                assertThat(new OffsetReset(source.admin, nodes, "stale").plan(new ResetTarget.Shift(1), List.of()))
                        .extracting(OffsetReset.Move::to)
                        .as("a reset at the source")
                        .containsExactly(4L);
                assertThat(DirectReader.ofMirror(source.admin, nodes)
                                .groups(List.of("orders"))
                                .get("stale"))
                        .as("what a verification compares")
                        .isEqualTo(new Group(false, List.of(new Committed("orders", 0, 3))));
            }
            target.links.promote("dr", List.of(), false);

            // Then
            assertThat(List.of("stale", "valid", "plain"))
                    .map(group -> target.committed(group, "orders"))
                    .containsExactly(new OffsetAndMetadata(3), new OffsetAndMetadata(2), new OffsetAndMetadata(8));
            assertThat(LostHistory.count(target.image()))
                    .as("the skips of schema ids")
                    .isEqualTo(1);
        }
    }
}
