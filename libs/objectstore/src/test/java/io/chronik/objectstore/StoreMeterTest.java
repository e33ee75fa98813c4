package io.chronik.objectstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.objectstore.StoreFailure.Kind;
import io.chronik.objectstore.StoreMeter.Operation;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StoreMeterTest {
    private final MemoryStore memory = new MemoryStore();
    private final StoreMeter meter = new StoreMeter();
    private final ObjectStore store = meter.wrap(memory);

    @Test
    void requestsAndBytesAreCountedByOperation() {
        store.put("a", Content.of(new byte[100])).join();
        store.get("a").join();
        store.read("a", 5, new int[] {3, 4}, (_, _) -> {}).join();
        store.list("", "").join();

        assertThat(Stream.of(Operation.values()).map(meter::requests)).containsExactly(1L, 2L, 1L, 0L);
        assertThat(Stream.of(Operation.values()).map(meter::bytes)).containsExactly(100L, 107L, 0L, 0L);
    }

    @Test
    void aFailedRequestCountsByItsKindAndWithoutItsBytes() {
        memory.fail(Kind.THROTTLED);
        var _ = StoreContract.failureOf(store.put("a", Content.of(new byte[1])));
        memory.heal();

        store.put("a", Content.of(new byte[1])).join();

        assertThat(meter.failures(Operation.PUT, Kind.THROTTLED)).isOne();
        assertThat(meter.bytes(Operation.PUT)).isOne();
    }
}
