package io.chronik.host.config.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PublishedPortTest {
    private static NodeConfig load(String bound) {
        List<String> settings = List.of(
                "controller.quorum.voters=1@10.0.0.1:9093,2@10.0.0.2:9093,3@10.0.0.3:9093",
                "listeners=PLAINTEXT://" + bound + ",CONTROLLER://:9093",
                "advertised.listeners=PLAINTEXT://localhost:29092",
                "chronik.advertised.loopback.allow=true",
                "chronik.insecure.listener.allow=true");
        return new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), settings, StartFlags.NONE);
    }

    @Test
    void aContainerOfAClusterMayAdvertiseThePortOfItsHost() {
        assertThat(load(":9092").listeners().clients().getFirst().advertised()).hasToString("localhost:29092");
    }

    @Test
    void aNodeThatOnlyItsOwnMachineReachesMayNot() {
        assertThatThrownBy(() -> load("127.0.0.1:9092")).hasMessageContaining("which only this machine can reach");
    }
}
