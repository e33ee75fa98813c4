package io.chronik.tiers.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageSnapshot;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.tier.RemoteLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class UnfinishedTieringTest {
    @Test
    void onlyANodeThatIsDownAndHasAReplicaOfAServedUntieredCopyIsNamed() {
        assertThat(UnfinishedTiering.findings(image(RemoteLog.Mode.RESTORED, 2)))
                .singleElement()
                .asString()
                .contains("events-0 while node 2 is down", "chronik node remove 2");
        assertThat(UnfinishedTiering.findings(image(RemoteLog.Mode.RESTORED, 3)))
                .isEmpty();
        assertThat(UnfinishedTiering.findings(image(RemoteLog.Mode.TIERED, 2))).isEmpty();
    }

    private static ClusterImage image(RemoteLog.Mode mode, int down) {
        Uuid id = new Uuid(1, 1);
        List<Command> commands = new ArrayList<>();
        for (int node = 1; node <= 3; node++)
            commands.add(
                    new Command.AddNode(new NodeImage(node, node, new Uuid(7, node), List.of(), null, node == down)));
        ImageSnapshot.create(
                "events", id, List.of(PartitionImage.fresh(List.of(1, 2), List.of(1))), new TreeMap<>(), commands::add);
        commands.add(new TierCommand.SetRemoteLog(
                id, 0, new RemoteLog(1, mode, 0, 0, -1, 0, -1, Optional.empty(), List.of(), false, false, -1)));
        ClusterImage image = ClusterImage.EMPTY;
        for (Command command : commands) image = image.apply(command);
        return image;
    }
}
