package io.chronik.tiers.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.host.lane.VirtualTime;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.read.LogSlice;
import io.chronik.log.read.LogView;
import io.chronik.log.read.NotLoaded;
import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.ObjectStore;
import io.chronik.tiers.store.Manifests;
import io.chronik.tiers.store.Stores;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.function.Supplier;

/// [RemoteReads] in virtual time, on a store whose requests complete only in a [#round].
final class ReadBench {
    final VirtualTime time = new VirtualTime();
    final MemoryStore store = new MemoryStore();
    final RemoteReads reads;

    ReadBench(ReadSettings settings) {
        Stores stores = new Stores() {
            @Override
            public Optional<ObjectStore> own() {
                return Optional.of(store);
            }

            @Override
            public ObjectStore of(String url) {
                return store;
            }
        };
        reads = new RemoteReads(stores, new Manifests(stores), settings, time.lane(), time.lane()::execute);
        store.hold(_ -> true);
    }

    /// Completes the requests that have been made, after `latencyMs`.
    void round(long latencyMs) {
        time.advance(latencyMs);
        store.release();
        store.hold(_ -> true);
        time.settle();
    }

    /// Repeats `lookup` only when it has been woken, as a waiting request does.
    <T> T answer(Supplier<T> lookup) {
        for (int rounds = 0; ; ) {
            try {
                return lookup.get();
            } catch (NotLoaded loading) {
                do {
                    assertThat(++rounds).as("rounds without an answer").isLessThan(2_000);
                    round(50);
                } while (!loading.ready().isDone());
            }
        }
    }

    /// Reads from `offset` to the end, and returns the batches.
    byte[] readAll(Supplier<LogView> log, long offset, int maxBytes) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        while (true) {
            long from = offset;
            ByteBuffer batches = bytesOf(answer(() -> log.get().read(from, Long.MAX_VALUE, maxBytes, true)));
            if (!batches.hasRemaining()) return all.toByteArray();
            all.write(batches.array(), batches.arrayOffset(), batches.remaining());
            offset = endOf(batches);
        }
    }

    static long endOf(ByteBuffer batches) {
        return BatchHeader.lastOffset(batches, BatchHeader.lastBatch(batches)) + 1;
    }

    /// Closes the slice.
    static ByteBuffer bytesOf(LogSlice slice) {
        try (slice) {
            return slice.copy();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
