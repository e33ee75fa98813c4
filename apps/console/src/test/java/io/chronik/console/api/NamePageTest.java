package io.chronik.console.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.protocol.JsonObject;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NamePageTest {
    @Test
    void theOverviewKnowsHowManyGroupsTheFirstPageLeavesOut() {
        NamePage page =
                NamePage.ofSorted(IntStream.range(0, 501).mapToObj(i -> "g" + i).toList(), JsonObject.parse("{}"));

        assertThat(page.total()).isEqualTo(501);
        assertThat(Path.of("../../apps/console/src/main/resources/io/chronik/console/pages/overview.js"))
                .content()
                .contains("const CHECKED_GROUPS = " + page.names().size() + ";");
    }
}
