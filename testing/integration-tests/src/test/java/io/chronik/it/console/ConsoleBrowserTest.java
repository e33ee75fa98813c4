package io.chronik.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Command;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the tests of `apps/console/browser`, which start a cluster of the distribution and use it through Chromium.
@Tag("cluster")
@Order(1) // The longest, so it starts beside those that mostly wait.
class ConsoleBrowserTest {
    @Test
    void everyPageWorksInABrowser() {
        Command.Result result = Command.run(Duration.ofMinutes(25), List.of("../../apps/console/browser/run", "pages"));

        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    }
}
