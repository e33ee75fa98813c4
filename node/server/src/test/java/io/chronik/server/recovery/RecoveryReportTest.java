package io.chronik.server.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TrashCommand;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class RecoveryReportTest {
    @Test
    void theReportNamesTheTrashedTopicsAndThoseThatDidNotSurviveInSync() {
        ClusterImage image = withTrashed(withTrashed(ClusterImage.EMPTY, "kept", 1), "lost", 2)
                .apply(new TrashCommand.DropTrashedReplicas(2));

        assertThat(RecoveryReport.trash(image.trash()).orElseThrow())
                .startsWith("Topics in the trash: kept, lost.")
                .endsWith("only with --force: lost.");
        assertThat(RecoveryReport.trash(ClusterImage.EMPTY.trash())).isEmpty();
    }

    private static ClusterImage withTrashed(ClusterImage image, String name, int node) {
        Uuid id = new Uuid(5, node);
        PartitionImage state = PartitionImage.fresh(List.of(node), List.of(node));
        return image.apply(new Command.CreateTopic(name, id, List.of(state), new TreeMap<>()))
                .apply(new TrashCommand.TrashTopic(id, node));
    }
}
