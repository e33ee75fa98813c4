package io.chronik.it.harness;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.harness.Deadline;
import io.chronik.harness.plan.Checkout;
import io.chronik.harness.plan.TestSource;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadlineTest {
    private static final Pattern OWN_PATIENCE = Pattern.compile("(?<!Goal)\\.atMost\\((?!Deadline\\.)");

    @ParameterizedTest
    @CsvSource({"-1, 100", "0.5, 100", "2, 100", "3, 150", "6, 300", "50, 300"})
    void itGrowsWithTheLoadUpToALimit(double loadPerCore, long seconds) {
        assertThat(Deadline.stretched(Duration.ofSeconds(100), loadPerCore)).hasSeconds(seconds);
    }

    /// `ChaosTest` asserts how soon a cluster serves again. This reads every "src/test/java".
    @Test
    void noWaitChoosesItsOwnPatience() throws IOException {
        assertThat(Checkout.read(Path.of("../..")).sources())
                .hasSizeGreaterThan(1_000)
                .filteredOn(source -> source.text().contains(".atMost")
                        && OWN_PATIENCE.matcher(source.text()).find())
                .map(TestSource::className)
                .containsExactly("io.chronik.it.crash.ChaosTest");
    }
}
