package io.chronik.host.config.loader;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.HostPort;
import io.chronik.host.config.NodeConfig;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RegistryListenerTest {
    private static NodeConfig load(String... settings) {
        return new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), List.of(settings), StartFlags.NONE);
    }

    @Test
    void itIsOffByDefaultAndFollowsThePortOffset() {
        assertThat(load().listeners().registryAddress()).isEmpty();
        assertThat(load("chronik.registry.listener=127.0.0.1:8081", "chronik.port.offset=100")
                        .listeners()
                        .registryAddress())
                .contains(new HostPort("127.0.0.1", 8181));
    }

    @Test
    void otherMachinesReachItOnlyIfThatIsAllowed() {
        assertThatThrownBy(() -> load("chronik.registry.listener=0.0.0.0:8081"))
                .hasMessageContaining("chronik.registry.listener on 0.0.0.0:8081 could be used by other machines");
    }

    @Test
    void itCannotShareAPort() {
        assertThatThrownBy(() -> load("chronik.registry.listener=127.0.0.1:8080"))
                .hasMessageContaining("both use port 8080");
    }
}
