package io.chronik.server.trash;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.log.LogStore;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.TrashCommand;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.partitions.holds.HoldReport;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class TrashReliefTest {
    private static final Uuid HISTORY = new Uuid(1, 1);
    private static final Uuid PLAIN = new Uuid(2, 2);

    private final HoldReport report = new HoldReport();
    private final ClusterImage tiered = ClusterImage.EMPTY
            .apply(create("history", HISTORY))
            .apply(new TierCommand.SetRemoteLog(
                    HISTORY,
                    0,
                    new RemoteLog(
                            1,
                            RemoteLog.Mode.TIERED,
                            0,
                            2,
                            0,
                            100,
                            0,
                            Optional.of(new ObjectAddress("", "manifest")),
                            List.of(),
                            false,
                            false,
                            0)))
            .apply(new TrashCommand.TrashTopic(HISTORY, 0));

    @Test
    void aNewerTopicWithoutAHistoryIsPurgedFirst() {
        ClusterImage both = tiered.apply(create("plain", PLAIN)).apply(new TrashCommand.TrashTopic(PLAIN, 1));

        assertThat(purgedFromAFullDisk(both, 100)).containsExactly(PLAIN);
    }

    @Test
    void aHistoryIsPurgedOnlyIfItsLocalRestFillsTheDisk() {
        assertThat(purgedFromAFullDisk(tiered, 99)).isEmpty();
        assertThat(purgedFromAFullDisk(tiered, 100)).containsExactly(HISTORY);
        assertThat(report.findings(0)).singleElement().asString().contains("tiered history", "the disk is nearly full");
    }

    private List<Uuid> purgedFromAFullDisk(ClusterImage image, long localBytes) {
        return TrashRelief.toPurge(
                new TrashRelief.Shortage(200, new LogStore.Usage(0, 1_000), 0), image, _ -> localBytes, report);
    }

    private static Command create(String name, Uuid id) {
        return new Command.CreateTopic(
                name, id, List.of(PartitionImage.fresh(List.of(1), List.of(1))), new TreeMap<>());
    }
}
