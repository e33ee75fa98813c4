package io.chronik.server.wiring;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.config.NodeSettings;
import io.chronik.host.lane.VirtualTime;
import io.chronik.host.liveness.LoadMonitor;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailureClocksTest {
    @ParameterizedTest
    @CsvSource({
        "num.partitions, 8, 8",
        "broker.session.timeout.ms, 1, 8",
        "chronik.node.disconnect.grace.ms, 1, 8",
        "controller.quorum.fetch.timeout.ms, 8, 1",
        "controller.quorum.election.timeout.ms, 8, 1",
        "controller.quorum.request.timeout.ms, 8, 1"
    })
    void onlyDefaultsAreExtendedOnAnOverloadedMachine(String setting, int sessionFactor, int quorumFactor) {
        // Given
        VirtualTime time = new VirtualTime();
        LoadMonitor load = new LoadMonitor(time.lane(), () -> 100, 2_000);
        load.start();
        time.advance(1_000);

        // When
        FailureClocks clocks =
                FailureClocks.of(new NodeSettings(new KafkaConfigCatalog(), Map.of(setting, "2000")), load);

        // Then
        assertThat(clocks.sessions().factor()).isEqualTo(sessionFactor);
        assertThat(clocks.quorum().factor()).isEqualTo(quorumFactor);
        assertThat(clocks.replicas().factor()).isEqualTo(1);
    }
}
