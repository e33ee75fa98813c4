package io.chronik.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class IgnoredSettingsLogTest {
    @Test
    void aDynamicSettingWithoutEffectIsReportedOnce() {
        // Given
        List<String> lines = new ArrayList<>();
        IgnoredSettingsLog log = new IgnoredSettingsLog(lines::add);
        var settings = new TreeMap<>(Map.of("num.io.threads", "4", "log.retention.ms", "5"));
        ClusterImage image =
                ClusterImage.EMPTY.apply(new Command.SetConfig(ClusterImage.ALL_NODES, settings, List.of()));

        // When
        log.onImage(ImageDelta.whole(ClusterImage.EMPTY, image));
        log.onImage(ImageDelta.whole(image, image));

        // Then
        assertThat(lines).singleElement().asString().startsWith("The dynamic setting num.io.threads is ignored: ");
    }
}
