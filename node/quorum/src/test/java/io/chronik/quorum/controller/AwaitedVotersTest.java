package io.chronik.quorum.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.ImageSnapshot;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.config.KafkaConfigCatalog;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.quorum.AppliedImage;
import io.chronik.quorum.NodeIdentity;
import io.chronik.quorum.ScriptedLog;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class AwaitedVotersTest {
    private static final Set<Integer> VOTERS = Set.of(1, 2, 3);

    private final AwaitedVoters awaited = new AwaitedVoters();
    private final ClusterImage two = registered(registered(ClusterImage.EMPTY, 1), 2);

    @Test
    void aVoterOfANewClusterIsAwaitedUntilItRegistersOrLosesItsVote() {
        assertThat(awaited.among(VOTERS, registered(ClusterImage.EMPTY, 1))).containsOnly(2, 3);
        assertThat(awaited.among(VOTERS, withTopicOn(two, List.of(1)))).containsOnly(3);
        assertThat(awaited.among(Set.of(1, 2), two)).isEmpty();
    }

    @Test
    void aVoterThatWasUnregisteredIsNotAwaited() {
        awaited.onImage(ImageDelta.whole(ClusterImage.EMPTY, registered(two, 3)));

        assertThat(awaited.among(VOTERS, two)).isEmpty();
    }

    @Test
    void aLaterProcessAwaitsOnlyAVoterThatHasReplicas() {
        assertThat(awaited.among(VOTERS, withTopicOn(two, List.of(1, 2)))).isEmpty();
        assertThat(awaited.among(VOTERS, withTopicOn(two, List.of(1, 2, 3)))).containsOnly(3);
    }

    @Test
    void theMembersOfANewClusterIncludeAllItsVoters() {
        AppliedImage image = new AppliedImage(Runnable::run);
        var controller = new ControllerService(
                new VirtualTime().lane(),
                new NodeIdentity("cluster", 1, new Uuid(7, 1)),
                new ScriptedLog(),
                image,
                ControllerSettings.defaults(),
                new KafkaConfigCatalog());

        image.apply(0, List.of(new Command.AddNode(new NodeImage(1, 1, new Uuid(7, 1), List.of(), null, false))));

        assertThat(controller.members().count()).isEqualTo(3);
    }

    private static ClusterImage registered(ClusterImage image, int id) {
        return image.apply(new Command.AddNode(new NodeImage(id, id, new Uuid(7, id), List.of(), null, false)));
    }

    private static ClusterImage withTopicOn(ClusterImage image, List<Integer> replicas) {
        List<Command> commands = new ArrayList<>();
        ImageSnapshot.create(
                "orders",
                new Uuid(1, 1),
                List.of(PartitionImage.fresh(replicas, List.of(1))),
                new TreeMap<>(),
                commands::add);
        ClusterImage changed = image;
        for (Command command : commands) changed = changed.apply(command);
        return changed;
    }
}
