package io.chronik.cli.member;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.admin.cluster.MinIsr;
import io.chronik.base.Cap;
import io.chronik.server.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class MinIsrPagesTest {
    @Test
    void theSettingsOfManyTopicsAreReadInSeveralRequests(@TempDir Path directory) {
        Map<String, Integer> wanted = Map.of("a", 1, "b", 2, "c", 3);
        AtomicInteger requests = new AtomicInteger();
        try (TestCluster cluster = TestCluster.unstarted(directory, 1)
                .aroundRequests(node -> request -> {
                    if (request.header().apiKey() == ApiKeys.DESCRIBE_CONFIGS) requests.incrementAndGet();
                    node.handle(request);
                })
                .start()) {
            wanted.forEach(
                    (topic, min) -> cluster.createTopic(topic, 1, Map.of("min.insync.replicas", min.toString())));
            for (int seed = 0; seed < 8; seed++)
                assertThat(Cap.withSeed(seed, () -> MinIsr.of(cluster.admin(), wanted.keySet())))
                        .isEqualTo(wanted);
            assertThat(requests).hasValueGreaterThan(8);
        }
    }
}
