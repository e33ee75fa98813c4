package io.chronik.metadata.controller.topics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.TrashCommand;
import java.util.List;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;

class GroupWaitsTest {
    private static final Uuid JOBS = new Uuid(1, 1);
    private static final Uuid RENAMED = new Uuid(1, 2);

    private final ClusterImage image = atVersion(MetadataVersions.FAULT_TOLERANCE);
    private final Command mark =
            GroupWaits.begin(image, JOBS, List.of("send-at"), 7).getFirst();

    @Test
    void aMarkFollowsItsTopicThroughTheTrashAndEndsWithIt() {
        ClusterImage trashed = image.apply(mark).apply(new TrashCommand.TrashTopic(JOBS, 8));

        ClusterImage renamed = trashed.apply(new TrashCommand.RestoreTopic(JOBS, RENAMED, "other", new TreeMap<>()));

        assertThat(renamed.awaitedGroups()).containsOnlyKeys(RENAMED);
        assertThat(renamed.apply(new Command.DeleteTopic(RENAMED)).awaitedGroups())
                .isEmpty();
        assertThat(trashed.apply(new TrashCommand.PurgeTopic(JOBS)).awaitedGroups())
                .isEmpty();
    }

    @Test
    void noMarkIsWrittenBeforeTheUpgradeIsFinalized() {
        ClusterImage older = atVersion(MetadataVersions.TIERS);

        assertThat(GroupWaits.beginAfterMirroring(older, JOBS, 7)).isEmpty();
        assertThat(GroupWaits.ofRestored(older, image, JOBS, 7)).isEmpty();
        assertThatThrownBy(() -> MetadataVersions.OF_THIS_RELEASE.check(mark, older))
                .hasMessageContaining("version 8");
    }

    private static ClusterImage atVersion(short version) {
        return ClusterImage.EMPTY
                .apply(new Command.SetFeature(MetadataVersions.FEATURE, version))
                .apply(new Command.CreateTopic("jobs", JOBS, List.of(), new TreeMap<>()));
    }
}
