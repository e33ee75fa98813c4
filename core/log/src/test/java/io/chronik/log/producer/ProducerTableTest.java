package io.chronik.log.producer;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.base.MemoryKind;
import io.chronik.log.producer.ProducerEntry.Batch;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ProducerTableTest {
    private final Random random = new Random(1);

    @ParameterizedTest
    @ValueSource(ints = {30, 600})
    void itBehavesLikeAMapForAnyNumbers(int producers) {
        ProducerTable table = new ProducerTable();
        Map<Long, ProducerEntry> model = new TreeMap<>();
        List<Long> ids = Stream.generate(this::any).limit(producers).toList();
        for (int step = 0; step < 20_000; step++) {
            long id = ids.get(random.nextInt(ids.size()));
            int action = random.nextInt(20);
            if (step % 3_000 == 0) {
                table.clear();
                model.clear();
            } else if (action < 1 + step / 500 % 10) {
                table.remove(id);
                model.remove(id);
            } else if (action < 12) {
                ProducerEntry entry = anyEntry(id);
                table.put(entry);
                model.put(id, entry);
            } else if (action == 12) assertThat(table.all()).isEqualTo(List.copyOf(model.values()));
            else assertThat(table.get(id)).isEqualTo(model.get(id));
        }
    }

    @Test
    void aThousandProducersOfAThousandPartitionsFitAHeapOf1Gb() {
        ProducerEntry entry = ProducerEntry.of(500_000, (short) 0);
        for (int i = 1_000; i < 1_020; i++) {
            long nowMs = 1_800_000_000_000L + i * 5_000L;
            entry = entry.with(
                    (short) 0, new Batch(50 * i, 50 * i + 49, 50_000L * i, 50_000L * i + 49, nowMs), false, nowMs);
        }
        long arrayAndTableBytes = 36;

        assertThat(PackedProducers.pack(entry).length + arrayAndTableBytes)
                .isLessThanOrEqualTo(ProducerMemory.ENTRY_BYTES);
        assertThat(1e6 * ProducerMemory.ENTRY_BYTES).isLessThan(1e9 * MemoryKind.PRODUCERS.defaultPercent() / 100);
    }

    private long any() {
        return random.nextLong() >> (random.nextBoolean() ? 0 : random.nextInt(Long.SIZE));
    }

    private ProducerEntry anyEntry(long id) {
        List<Batch> batches = Stream.generate(() -> new Batch((int) any(), (int) any(), any(), any(), any()))
                .limit(random.nextInt(11))
                .toList();
        var open = random.nextBoolean() ? null : new ProducerEntry.Open(any() >>> 1, any());
        return new ProducerEntry(
                id, (short) any(), any(), batches, new ProducerEntry.Transactions((int) any(), any(), open));
    }
}
