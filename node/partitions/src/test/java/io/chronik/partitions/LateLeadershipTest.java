package io.chronik.partitions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TierCommand;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.replication.ReadOnlyReplica;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LateLeadershipTest extends OneRegistry implements LeadershipListener {
    private final BlockingQueue<String> events = new LinkedBlockingQueue<>();

    LateLeadershipTest(@TempDir Path dataDir) {
        super(dataDir);
    }

    @Override
    public void onLeading(ReadOnlyReplica partition, int leaderEpoch) {
        events.add("leads in " + leaderEpoch);
    }

    @Override
    public void onNotLeading(ReadOnlyReplica partition, int leaderEpoch) {
        events.add("does not lead in " + leaderEpoch);
    }

    @Test
    void listenersHearOfALeaderWhoseLogWasNotReadyAtItsElection() throws IOException {
        // Given a log that must restart behind its copy, and cannot create its directory
        registry.addLeadershipListener(this);
        List<Integer> self = List.of(SELF);
        publish(new Command.CreateTopic(
                "orders",
                ORDERS.topicId(),
                List.of(new PartitionImage(self, self, PartitionImage.NO_LEADER, 0, 0)),
                new TreeMap<>()));
        Files.createFile(directory);
        var copy =
                new RemoteLog(1, RemoteLog.Mode.TIERED, 5, 5, -1, 0, -1, Optional.empty(), List.of(), false, false, -1);
        publish(
                new TierCommand.SetRemoteLog(ORDERS.topicId(), 0, copy),
                new Command.AssignPartition(ORDERS.topicId(), 0, new PartitionImage(self, self, SELF, 1, 1)));
        await().untilAsserted(() -> assertThat(events).containsExactly("does not lead in 0", "does not lead in 1"));

        // When
        Files.delete(directory);

        // Then
        await().untilAsserted(() -> assertThat(events).element(2).isEqualTo("leads in 1"));
    }
}
