package io.chronik.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RolloutStatusTest {
    @Test
    void healthWarnsOfAnObstacleThatHasNotChangedForFifteenMinutes() {
        RolloutStatus status = new RolloutStatus();
        status.update("2 replicas left", 0);
        status.update("1 replica left", 60_000);
        status.update("1 replica left", 120_000);
        assertThat(status.findings(959_999)).isEmpty();
        assertThat(status.findings(960_000)).singleElement().asString().endsWith("15 minutes: 1 replica left");
        status.update("", 970_000);
        assertThat(status.findings(9_000_000)).isEmpty();
    }
}
