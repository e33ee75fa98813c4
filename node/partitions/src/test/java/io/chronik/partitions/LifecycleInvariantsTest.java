package io.chronik.partitions;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.Invariant;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.replication.Partition;
import java.nio.file.Path;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LifecycleInvariantsTest extends OneRegistry {
    private final OpenReplicas open = new OpenReplicas();
    private final Partition partition;

    LifecycleInvariantsTest(@TempDir Path dataDir) {
        super(dataDir);
        var state = new PartitionImage(List.of(SELF), List.of(SELF), SELF, 0, 0);
        publish(new Command.CreateTopic("orders", ORDERS.topicId(), List.of(state), new TreeMap<>()));
        partition = registry.find(ORDERS).orElseThrow();
        open.add(partition);
    }

    @Test
    void aPartitionIsNotOpenTwice() {
        assertThatThrownBy(() -> open.add(partition)).isInstanceOf(Invariant.Violation.class);
    }

    @Test
    void aReplicaThatRequestsCanFindIsNotClosed() {
        assertThatThrownBy(() -> open.checkUnlisted(partition)).isInstanceOf(Invariant.Violation.class);
    }

    @Test
    void anAssignedReplicaIsNotDeleted() {
        var files = new TrashedReplicas(SELF, store);

        assertThatThrownBy(() -> files.checkMayDelete(OpenReplicas.stored(partition), image))
                .isInstanceOf(Invariant.Violation.class);
    }
}
