package io.chronik.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.junit.bridge.Hosted.DeclaredTopic;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ClusterSpecTest {
    @EmbeddedChronik(
            count = 3,
            topics = "${x}",
            brokerProperties = {"", "broker.rack = ${x}"},
            bootstrapServersProperty = "mine")
    static class Valid {}

    @EmbeddedChronik(count = 2, ports = 9000)
    static class TooFewPorts {}

    @EmbeddedChronik(brokerPropertiesLocation = "classpath:absent.properties")
    static class AbsentFile {}

    @Test
    void hasTheDefaultsOfEmbeddedKafka() {
        assertThat(of(Valid.class))
                .isEqualTo(new ClusterSpec(
                        List.of(0, 0, 0),
                        Map.of("num.partitions", "2", "broker.rack", "a"),
                        List.of(new DeclaredTopic("a", 2, Map.of())),
                        Set.of("mine", "spring.kafka.bootstrap-servers", "spring.embedded.kafka.brokers")));
    }

    @Test
    void namesAWrongAttribute() {
        assertThatThrownBy(() -> of(TooFewPorts.class)).hasMessageContainingAll("ports", "count is 2");
        assertThatThrownBy(() -> of(AbsentFile.class))
                .hasMessageContaining("absent.properties is not on the class path");
    }

    private static ClusterSpec of(Class<?> type) {
        return ClusterSpec.of(new TestDeclarations(type).annotation().orElseThrow(), text -> text.replace("${x}", "a"));
    }
}
