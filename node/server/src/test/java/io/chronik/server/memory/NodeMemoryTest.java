package io.chronik.server.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.chronik.base.MemoryKind;
import io.chronik.host.lane.VirtualTime;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.memory.MemoryLimits;
import io.chronik.quorum.controller.InMemoryMetadata;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeMemoryTest {
    private static final long HEAP_BYTES = 300_000_000;

    private final NodeMemory memory = new NodeMemory(InMemoryMetadata.NODE_ID, HEAP_BYTES, Map.of());
    private final VirtualTime time = new VirtualTime();

    @Test
    void aNodeOfAClusterReportsItsHeapOnceAndTheOthersTakeItIfItIsSmaller() {
        // Given
        InMemoryMetadata metadata = new InMemoryMetadata(withNode(ClusterImage.EMPTY, 2));
        NodeMemory larger = new NodeMemory(2, 10 * HEAP_BYTES, Map.of());
        metadata.addListener(larger);

        // When
        metadata.addListener(new HeapReport(memory.limits(), metadata, time.lane()));
        time.advance(60_000);

        // Then
        assertThat(metadata.asked).hasSize(1);
        assertThat(larger.pool(MemoryKind.GROUPS).limit())
                .isEqualTo(memory.pool(MemoryKind.GROUPS).limit());
    }

    @Test
    void aNodeThatIsAloneReportsNothing() {
        // Given
        InMemoryMetadata metadata = new InMemoryMetadata();

        // When
        metadata.addListener(new HeapReport(memory.limits(), metadata, time.lane()));
        time.advance(60_000);

        // Then
        assertThat(metadata.asked).isEmpty();
    }

    @Test
    void aReportThatTheControllerDoesNotTakeIsRepeated() {
        // Given
        InMemoryMetadata metadata = new InMemoryMetadata(withNode(ClusterImage.EMPTY, 2));
        metadata.creationError = Errors.INVALID_CONFIG;
        metadata.addListener(new HeapReport(memory.limits(), metadata, time.lane()));
        time.advance(1_000);

        // When
        metadata.creationError = Errors.NONE;
        time.advance(10_000);

        // Then
        assertThat(MemoryLimits.reportedHeap(metadata.image(), InMemoryMetadata.NODE_ID))
                .hasValue(HEAP_BYTES);
    }

    /// Three nodes that each fill their part leave a single survivor no more than the whole limit.
    @ParameterizedTest
    @CsvSource({"0, 10000000", "2, 10000000", "3, 15000000", "6, 30000000"})
    void aNodeAdmitsThePartOfTheGroupLimitThatItLeads(int led, long limitBytes) {
        // Given
        List<PartitionImage> partitions = IntStream.range(0, 6)
                .mapToObj(i -> new PartitionImage(List.of(1, 2, 3), List.of(1, 2, 3), i < led ? 1 : 2, 0, 0))
                .toList();
        ClusterImage image = ClusterImage.EMPTY.apply(
                new Command.CreateTopic(Topic.GROUP_METADATA_TOPIC_NAME, Uuid.ONE_UUID, partitions, new TreeMap<>()));

        // When
        memory.onImage(ImageDelta.whole(ClusterImage.EMPTY, image));

        // Then
        assertThat(memory.pool(MemoryKind.GROUPS).limit().bytes()).isCloseTo(limitBytes, within(1L));
    }

    private static ClusterImage withNode(ClusterImage image, int id) {
        return image.apply(new Command.AddNode(new NodeImage(id, id, Uuid.ONE_UUID, List.of(), null, false)));
    }
}
