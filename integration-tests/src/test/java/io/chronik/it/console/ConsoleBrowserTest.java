package io.chronik.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.it.node.Command;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/// Runs the tests of `console/browser`, which start a cluster of the distribution and use it through Chromium.
@Tag("cluster")
@Isolated // It takes both processors.
class ConsoleBrowserTest {
    @Test
    void everyPageWorksInABrowser() {
        Command.Result result = Command.run(Duration.ofMinutes(15), List.of("../console/browser/run", "pages"));

        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
    }
}
