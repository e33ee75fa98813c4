package io.chronik.tiers.owner;

import static org.assertj.core.api.Assertions.assertThat;

import io.chronik.objectstore.MemoryStore;
import io.chronik.objectstore.ObjectStore;
import io.chronik.objectstore.StoreOptions;
import io.chronik.objectstore.open.ObjectStores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Time passes only in the pauses of the watch.
class OwnerWatchTest {
    private static final long INTERVAL_MS = 300_000;

    private final MemoryStore store = new MemoryStore();
    private long waitedMs;

    @Test
    void anOwnerIsAliveAlthoughOneHeartbeatIsLost() throws InterruptedException {
        claim(store, 3);

        assertThat(watch(
                        store,
                        21_000,
                        () -> new Heartbeat(3, 0, INTERVAL_MS, 0, 2)
                                .write(store)
                                .join()))
                .contains("owner");
    }

    @Test
    void anOwnerThatHasJustDiedIsGoneAfter25Seconds() throws InterruptedException {
        claim(store, 3);

        assertThat(watch(store, 0, () -> {})).isEmpty();
        assertThat(waitedMs).isEqualTo(25_000);
    }

    @Test
    void anOwnerThatWasRolledBackToAReleaseWithoutHeartbeatsIsFoundByItsNextPoint() throws InterruptedException {
        claim(store, 4);

        assertThat(watch(store, 76_000, () -> store.objects().put("backups/points/2", new byte[1])))
                .contains("owner");
    }

    @Test
    void aSilenceBeforeTheWatchCountsByTheClockOfTheStore(@TempDir Path directory) throws Exception {
        try (ObjectStore files = ObjectStores.open("file://" + directory, StoreOptions.DEFAULTS)) {
            claim(files, 3);
            for (ObjectStore.Entry entry : files.listAll("").join())
                Files.setLastModifiedTime(
                        directory.resolve(entry.key()), FileTime.fromMillis(entry.modifiedMs() - 30_000));

            assertThat(watch(files, 0, () -> {})).isEmpty();
            assertThat(waitedMs).isZero();
        }
    }

    private static void claim(ObjectStore claimed, long generation) {
        OwnerMarker marker = new OwnerMarker(generation, Uuid.ONE_UUID, 0, "owner");
        claimed.put(marker.key(), marker.content()).join();
        new Heartbeat(3, 0, INTERVAL_MS, 0, 1).write(claimed).join();
    }

    private Optional<String> watch(ObjectStore watched, long writesAtMs, Runnable write) throws InterruptedException {
        return new OwnerWatch(watched, INTERVAL_MS).liveOwner((pauseMs, _) -> {
            waitedMs += pauseMs;
            if (waitedMs == writesAtMs) write.run();
            return true;
        });
    }
}
