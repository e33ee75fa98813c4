package io.chronik.registry.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.registry.api.CachingSchemaParser;
import io.chronik.registry.api.Identity;
import io.chronik.registry.api.Permissions;
import io.chronik.registry.api.RegistryApi;
import io.chronik.registry.state.LogRecord;
import io.chronik.registry.state.RegistryState;
import io.chronik.schemas.formats.SchemaParser;
import io.chronik.schemas.protocol.RegistryRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Test;

class LocalCopyTest {
    private static final Uuid TOPIC = new Uuid(1, 1);

    private final RegistryApi api =
            new RegistryApi(new CachingSchemaParser(SchemaParser::parse), new Identity("cluster", "1"));
    private final MemoryPool memory = MemoryPool.unlimited(MemoryKind.SCHEMAS);
    private int lossCount;
    private final LocalCopy copy = new LocalCopy(memory, () -> lossCount);

    /// A leader's log that returns one batch for each read.
    private final class Log {
        private final TreeMap<Long, MemoryRecords> batchesByLastOffset = new TreeMap<>();
        private final List<Long> reads = new ArrayList<>();
        private RegistryState state = RegistryState.EMPTY;
        private long endOffset;
        private int uncleanEpoch = -1;

        Log configure(String... subjects) {
            for (String subject : subjects) {
                append(RegistryRequest.of("PUT", "config", subject).withBody("{\"compatibility\":\"NONE\"}"));
            }
            return this;
        }

        void append(RegistryRequest request) {
            List<LogRecord> records =
                    api.handle(request, state, Permissions.ALL, 0).records();
            state = state.apply(records);
            SimpleRecord[] batch = records.stream()
                    .map(record -> new SimpleRecord(record.key(), record.value()))
                    .toArray(SimpleRecord[]::new);
            batchesByLastOffset.put(
                    endOffset + batch.length - 1, MemoryRecords.withRecords(endOffset, Compression.NONE, batch));
            endOffset += batch.length;
        }

        LogChunk read(long offset) {
            reads.add(offset);
            var batch = batchesByLastOffset.ceilingEntry(offset);
            return new LogChunk(uncleanEpoch, endOffset, false, batch == null ? MemoryRecords.EMPTY : batch.getValue());
        }
    }

    @Test
    void readsOnlyWhatItLacksAndCountsItsMemory() {
        Log log = new Log().configure("a", "b");
        copy.catchUp(TOPIC, log::read);
        long known = log.endOffset;
        log.configure("c").reads.clear();

        copy.catchUp(TOPIC, log::read);

        assertThat(log.reads).containsExactly(known);
        assertThat(configured()).containsExactly("a", "b", "c");
        assertThat(memory.usedBytes()).isEqualTo(log.state.estimatedBytes());
    }

    @Test
    void loadsAgainWhenCompactionHasRemovedATombstoneThatItHasNotSeen() {
        // Given
        Log log = new Log().configure("a");
        copy.catchUp(TOPIC, log::read);
        log.append(RegistryRequest.of("DELETE", "config", "a"));
        log.batchesByLastOffset.clear();
        log.configure("b");

        // When
        copy.catchUp(TOPIC, log::read);

        // Then
        assertThat(configured()).containsExactly("b");
    }

    @Test
    void loadsAgainWhenTheTopicIsRecreated() {
        copy.catchUp(TOPIC, new Log().configure("a")::read);

        copy.catchUp(new Uuid(2, 2), new Log().configure("b", "c")::read);

        assertThat(configured()).containsExactly("b", "c");
    }

    @Test
    void loadsAgainAfterASkipOfDamagedRecords() {
        copy.catchUp(TOPIC, new Log().configure("a", "b")::read);
        Log skipped = new Log().configure("a", "b");
        skipped.batchesByLastOffset.remove(0L);
        lossCount++;

        copy.catchUp(TOPIC, skipped::read);

        assertThat(configured()).containsExactly("b");
    }

    @Test
    void loadsAgainAfterAnUncleanElection() {
        copy.catchUp(TOPIC, new Log().configure("a")::read);
        Log elected = new Log().configure("b", "c");
        elected.uncleanEpoch = 3;

        copy.catchUp(TOPIC, elected::read);

        assertThat(configured()).containsExactly("b", "c");
    }

    @Test
    void aFormerLeaderCannotTakeTheCopyBack() {
        copy.catchUp(TOPIC, new Log().configure("a", "b")::read);

        assertThatThrownBy(() -> copy.catchUp(TOPIC, new Log().configure("a")::read))
                .isInstanceOf(RegistryUnavailableException.class);

        assertThat(configured()).containsExactly("a", "b");
    }

    @Test
    void aSlowThreadCannotTakeTheCopyBack() {
        Log log = new Log().configure("a");
        Snapshot older = copy.catchUp(TOPIC, log::read);
        copy.catchUp(TOPIC, log.configure("b")::read);

        copy.publish(Snapshot.NO_TOPIC, older);

        assertThat(configured()).containsExactly("a", "b");
    }

    private List<String> configured() {
        RegistryState state = copy.current().state();
        return Stream.of("a", "b", "c")
                .filter(subject -> api.handle(RegistryRequest.of("GET", "config", subject), state, Permissions.ALL, 0)
                        .response()
                        .isOk())
                .toList();
    }
}
