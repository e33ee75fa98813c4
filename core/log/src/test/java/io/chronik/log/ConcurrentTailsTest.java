package io.chronik.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.chronik.log.PartitionLog.Origin;
import io.chronik.log.config.LogSettings;
import io.chronik.log.config.LogStoreOptions;
import io.chronik.log.config.TailOptions;
import io.chronik.log.disk.FileDisk;
import io.chronik.log.file.TailLimits;
import io.chronik.log.read.LogSlice;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.common.TopicIdPartition;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Several logs with the real disk and all of the store's threads, and with too little memory for them. Readers
/// follow the appends meanwhile. `-Dchronik.log.rounds=N` sets the number of appends to each log.
@EnabledOnOs(OS.LINUX)
class ConcurrentTailsTest {
    private static final int LOGS = 3;
    private static final int APPENDS = Integer.getInteger("chronik.log.rounds", 400);
    private static final LogSettings SETTINGS = LogSettings.defaults();

    @TempDir
    Path dataDir;

    private final Queue<Throwable> failures = new ConcurrentLinkedQueue<>();

    /// A log whose lane is its monitor.
    private record Lane(PartitionLog log, DiskSyncer syncer) implements DiskSyncer.Client {
        @Override
        public SyncTask syncTask() {
            return log.syncTask();
        }

        @Override
        public synchronized void onSynced(SyncTask task) {
            log.onSynced(task);
            notifyAll();
        }

        synchronized void append() {
            log.appendAsLeader(Batches.of(1, valueAt(log, log.view().endOffset())), 1, Origin.CLIENT, 1);
            syncer.requestSync(this);
        }

        synchronized void awaitDurable(long offset) throws InterruptedException {
            while (log.view().durableEndOffset() < offset) wait();
        }
    }

    @Test
    void readersAndTheNextProcessFindEveryRecord() throws Exception {
        // Given
        FileLogStore store = open();
        store.useNewestFormats();
        List<Lane> lanes = new ArrayList<>();
        for (int i = 0; i < LOGS; i++) lanes.add(new Lane(store.openOrCreate(id(i), SETTINGS, 1), store.syncer()));
        for (int i = 0; i < TailLimits.of(LogStoreOptions.defaults()).appendsBefore(); i++)
            lanes.get(i % LOGS).append();
        await().pollInterval(Duration.ofMillis(20)).until(() -> {
            lanes.getFirst().append();
            return store.tailUsage().tails() > 0;
        });
        long end = lanes.getFirst().log.view().endOffset() + APPENDS;

        // When
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            List<Future<?>> running = new ArrayList<>();
            for (Lane lane : lanes) {
                running.add(threads.submit(() -> produce(lane, end)));
                running.add(threads.submit(() -> consume(lane, end)));
            }
            try {
                for (Future<?> each : running) each.get();
            } finally {
                threads.shutdownNow();
            }
        }
        store.syncer().close();
        lanes.forEach(lane -> lane.log.close());

        // Then
        assertThat(store.tailUsage().usedBytes()).isZero();
        store.close();
        FileLogStore next = open();
        for (int i = 0; i < LOGS; i++) {
            PartitionLog log = next.openOrCreate(id(i), SETTINGS, 1);
            assertThat(log.view().endOffset()).isEqualTo(end);
            consume(new Lane(log, next.syncer()), end);
            log.close();
        }
        next.close();
        assertThat(failures).isEmpty();
    }

    private FileLogStore open() {
        LogStoreOptions options =
                LogStoreOptions.defaults().withJournalHalfBytes(256 << 10).withTails(new TailOptions(300_000, true));
        return FileLogStore.open(new FileDisk(), dataDir, options, failures::add);
    }

    private static TopicIdPartition id(int partition) {
        return new TopicIdPartition(TestLogs.ID.topicId(), partition, "orders");
    }

    private static String valueAt(PartitionLog log, long offset) {
        return (log.id().partition() + ":" + offset + ",").repeat((int) (1 + offset * 617 % 400));
    }

    private static Lane produce(Lane lane, long end) throws InterruptedException {
        for (long next = lane.log.view().endOffset(); next < end; next++) {
            lane.append();
            lane.awaitDurable(next - 2);
        }
        return lane;
    }

    private static Lane consume(Lane lane, long end) throws InterruptedException, IOException {
        for (long next = 0; next < end; ) {
            lane.awaitDurable(next + 1);
            try (LogSlice slice = lane.log.view().read(next, end, 20_000, true)) {
                for (String found : Batches.values(send(slice))) {
                    assertThat(found).isEqualTo(next + "=" + valueAt(lane.log, next));
                    next++;
                }
            }
        }
        return lane;
    }

    /// In the way that a response would take.
    private static ByteBuffer send(LogSlice slice) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(slice.sizeBytes());
        Optional<FileChannel> channel = slice.channel();
        if (channel.isPresent()) channel.get().read(bytes, slice.filePosition());
        else slice.lend().forEach(bytes::put);
        if (bytes.position() == 0) slice.copyTo(bytes);
        return bytes.flip();
    }
}
