package io.chronik.host.config.validation;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.host.config.ConfigProblem;
import io.chronik.host.config.loader.NodeConfigLoader;
import io.chronik.host.config.loader.StartFlags;
import io.chronik.metadata.config.KafkaConfigCatalog;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupConfigValidatorTest {
    private static void start(String set) {
        new NodeConfigLoader(new KafkaConfigCatalog()).load(null, Map.of(), List.of(set), StartFlags.NONE);
    }

    @Test
    void aNodeMayServeClassicGroupsOnly() {
        assertThatCode(() -> start("group.coordinator.rebalance.protocols=classic"))
                .doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        group.coordinator.rebalance.protocols=consumer | group.coordinator.rebalance.protocols must include classic
        group.consumer.assignment.interval.ms=15001    | group.consumer.max.assignment.interval.ms
        group.consumer.min.session.timeout.ms=60001    | swap them
        """)
    void whatTheCoordinatorWouldNotStartWithIsNamed(String set, String problem) {
        assertThatThrownBy(() -> start(set)).isInstanceOf(ConfigProblem.class).hasMessageContaining(problem);
    }
}
