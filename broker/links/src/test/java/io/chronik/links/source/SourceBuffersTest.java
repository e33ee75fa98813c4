package io.chronik.links.source;

import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.admin.record.LeaderRequest;
import io.chronik.host.config.HostPort;
import io.chronik.server.TestCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class SourceBuffersTest {
    private static final long ROOM_BYTES = 1 << 20;

    @Test
    void responsesBeyondTheSharedHeapArriveOneAfterTheOther(@TempDir Path directory) throws Exception {
        AtomicLong roomBytes = new AtomicLong(ROOM_BYTES);
        SourceBuffers buffers = new SourceBuffers(1, roomBytes);
        try (TestCluster source = new TestCluster(directory, 1);
                SourceClient client = new SourceClient(SourceConfig.of(source.address(1), Map.of()), "test", buffers)) {
            // Given
            source.createTopic("large", 1, Map.of("max.message.bytes", "9000000"));
            try (var producer = source.producer(Map.of("max.request.size", 9_000_000))) {
                producer.send(new ProducerRecord<>("large", "x".repeat(5 << 20)))
                        .get();
            }
            var partition = new TopicIdPartition(Uuid.ZERO_UUID, 0, "large");
            var fetch =
                    LeaderRequest.fetch(partition, 0, 1, READ_UNCOMMITTED, 0).builder();
            Queue<SourceResponse> held = new ArrayDeque<>();

            // When
            for (SourceClient.Purpose connection : SourceClient.Purpose.values())
                client.send(
                        new HostPort("127.0.0.1", source.port(1)), connection, fetch, Long.MAX_VALUE / 2, held::add);

            // Then
            for (int left = SourceClient.Purpose.values().length - 1; left >= 0; left--) {
                boolean othersWait = left > 0;
                pollUntil(client, () -> held.size() > 1 || (held.size() == 1 && buffers.isOutOfMemory() == othersWait));
                assertThat(held).hasSize(1);
                ((SourceResponse.Received) held.remove()).release().run();
            }
            assertThat(roomBytes).hasValue(ROOM_BYTES);
        }
    }

    private static void pollUntil(SourceClient client, BooleanSupplier isDone) {
        await().pollInSameThread().pollInterval(Duration.ofMillis(1)).until(() -> {
            client.poll(10);
            return isDone.getAsBoolean();
        });
    }
}
