package io.chronik.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.MetadataVersions;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LogFormatGateTest {
    @ParameterizedTest
    @CsvSource({
        "1, ''",
        "4, ''",
        "5, chronJr3",
        "7, chronJr3",
        "8, chronJr3 chronJr4",
        "9, chronJr3 chronJr4",
        "10, chronJr3 chronJr4 state"
    })
    void aFormatIsAllowedOnlyFromItsMetadataVersionOn(short version, String expected) {
        // Given
        List<String> allowed = new ArrayList<>();
        var gate = new LogFormatGate(
                () -> allowed.add("chronJr3"), () -> allowed.add("chronJr4"), () -> allowed.add("state"));
        ClusterImage image = ClusterImage.EMPTY.apply(new Command.SetFeature(MetadataVersions.FEATURE, version));

        // When
        gate.onImage(ImageDelta.whole(ClusterImage.EMPTY, image));

        // Then
        assertThat(String.join(" ", allowed)).isEqualTo(expected);
    }
}
