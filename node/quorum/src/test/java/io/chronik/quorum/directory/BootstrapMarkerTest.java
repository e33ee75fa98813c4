package io.chronik.quorum.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BootstrapMarkerTest {
    @TempDir
    Path directory;

    @Test
    void onlyAClusterOfTheLastDayIsInDoubt() {
        BootstrapMarker marker = new BootstrapMarker(directory);
        assertThat(marker.isDoubtful(0)).as("of an earlier release").isFalse();

        marker.write(0);

        assertThat(marker.isDoubtful(TimeUnit.HOURS.toMillis(23))).isTrue();
        assertThat(marker.isDoubtful(TimeUnit.HOURS.toMillis(25))).isFalse();
    }

    @Test
    void aClaimLastsUntilTheOperatorDeletesTheFile() throws IOException {
        BootstrapMarker marker = new BootstrapMarker(directory);

        var _ = marker.onClaimed("node 2 expects it", 0);
        assertThatThrownBy(marker::check).hasMessageContaining("second cluster: node 2 expects it");

        Files.delete(directory.resolve("bootstrapped"));
        marker.check();
        assertThat(marker.isDoubtful(0)).isFalse();
    }
}
