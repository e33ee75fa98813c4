package io.chronik.tiers.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.tier.ObjectAddress;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.tiers.backup.point.PartitionKey;
import io.chronik.tiers.backup.point.SampleImages;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TurningPointsTest {
    @ParameterizedTest
    @CsvSource({"3, 4, 4, true", "3, 4, 5, true", "3, 4, 3, false", "4, 4, 5, false"})
    void thePointsAroundTheFirstUploadAfterAnUncleanElectionAreKept(
            int epochBefore, int uncleanEpoch, int epochAfter, boolean areKept) {
        var state = new PartitionImage(List.of(1), List.of(), List.of(), List.of(1), 1, 9, 9, uncleanEpoch);
        ClusterImage image = ClusterImage.EMPTY.apply(
                new Command.CreateTopic("orders", SampleImages.ORDERS, List.of(state), new TreeMap<>()));

        assertThat(new TurningPoints().onStep(copied(image, 10, epochBefore), copied(image, 20, epochAfter), false))
                .isEqualTo(areKept);
    }

    private static ClusterImage copied(ClusterImage image, long endOffset, int epoch) {
        var manifest = Optional.of(new ObjectAddress("", "m" + endOffset));
        return new PartitionKey(SampleImages.ORDERS, 0)
                .withLog(
                        image,
                        new RemoteLog(
                                1,
                                RemoteLog.Mode.BACKUP,
                                0,
                                endOffset,
                                epoch,
                                1,
                                0,
                                manifest,
                                List.of(),
                                false,
                                false,
                                0));
    }
}
