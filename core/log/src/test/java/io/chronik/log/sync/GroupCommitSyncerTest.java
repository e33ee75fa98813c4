package io.chronik.log.sync;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.THROWABLE;
import static org.awaitility.Awaitility.await;

import io.chronik.base.Wakeups;
import io.chronik.log.file.Tail;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class GroupCommitSyncerTest {
    private final ConcurrentLinkedQueue<Throwable> failures = new ConcurrentLinkedQueue<>();
    private final ConcurrentLinkedQueue<Integer> rounds = new ConcurrentLinkedQueue<>();
    private final CountDownLatch firstRoundMayEnd = new CountDownLatch(1);
    private final CountDownLatch firstRoundRuns = new CountDownLatch(1);
    private volatile boolean failing;

    private final GroupCommitSyncer syncer = new GroupCommitSyncer(
            new ParallelSync(3, Thread.ofPlatform().daemon().factory()),
            32,
            Thread.ofPlatform().daemon().factory(),
            new DiskSyncer.Listener() {
                @Override
                public void onSyncFailed(Throwable cause) {
                    failures.add(cause);
                }

                @Override
                public void onGroupCommit(int clients, long bytes, long durationNs) {
                    rounds.add(clients);
                }
            });

    @AfterEach
    void tearDown() {
        firstRoundMayEnd.countDown();
        syncer.close();
    }

    private class Client implements DiskSyncer.Client, SyncTask {
        private final AtomicInteger synced = new AtomicInteger();

        @Override
        public SyncTask syncTask() {
            return this;
        }

        @Override
        public void onSynced(SyncTask task) {
            synced.incrementAndGet();
        }

        @Override
        public long endOffset() {
            return 1;
        }

        @Override
        public long bytes() {
            return 10;
        }

        @Override
        public @Nullable Tail tail() {
            return null;
        }

        @Override
        public void beforeFileSystemSync() {}

        @Override
        public void afterFileSystemSync() {}

        @Override
        public Optional<JournalPart> journalPart() {
            return Optional.empty();
        }

        @Override
        public void onJournalWriteBegun() {}

        @Override
        public void onJournaled() {}

        @Override
        public void onSyncFailed(Throwable cause) {}

        @Override
        public void sync() throws IOException {
            firstRoundRuns.countDown();
            try {
                firstRoundMayEnd.await();
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
            if (failing) throw new IOException("Input/output error");
        }
    }

    @Test
    void gathersWhoAsksWhileAGroupCommitRunsInTheNextOne() throws InterruptedException {
        // Given
        Client first = new Client();
        List<Client> others = List.of(new Client(), new Client(), new Client());
        syncer.requestSync(first);
        firstRoundRuns.await();

        // When
        for (int i = 0; i < 10; i++) others.forEach(syncer::requestSync);
        syncer.requestSync(first);
        firstRoundMayEnd.countDown();

        // Then
        await().until(() -> rounds.size() == 2);
        assertThat(rounds).containsExactly(1, 4);
        assertThat(others).allSatisfy(client -> assertThat(client.synced).hasValue(1));
        assertThat(first.synced).hasValue(2);
    }

    @Test
    void theRequestsOfOneBatchShareAGroupCommitEvenIfAnotherEndsBetweenThem() throws InterruptedException {
        // Given
        syncer.requestSync(new Client());
        firstRoundRuns.await();

        // When
        Wakeups.batch(() -> {
            syncer.requestSync(new Client());
            firstRoundMayEnd.countDown();
            await().until(() -> !rounds.isEmpty());
            syncer.requestSync(new Client());
        });
        syncer.close();

        // Then
        assertThat(rounds).containsExactly(1, 2);
    }

    @Test
    void severalThreadsNotifyALargeGroupAndEachClientOnce() {
        // Given
        Set<Thread> threads = ConcurrentHashMap.newKeySet();
        List<Client> clients = clients(3 * Completions.MIN_SLICE + 5, () -> threads.add(Thread.currentThread()));
        firstRoundMayEnd.countDown();

        // When
        Wakeups.batch(() -> clients.forEach(syncer::requestSync));
        await().until(() -> !rounds.isEmpty());

        // Then
        assertThat(clients).allSatisfy(client -> assertThat(client.synced).hasValue(1));
        assertThat(threads).hasSize(3);
    }

    @Test
    void aFailureOnAHelperThreadIsFatal() {
        // Given
        List<Client> clients = clients(2 * Completions.MIN_SLICE - 1, () -> {});
        List<Client> last = clients(1, () -> {
            throw new IllegalStateException("broken");
        });
        firstRoundMayEnd.countDown();

        // When
        Wakeups.batch(() -> Stream.concat(clients.stream(), last.stream()).forEach(syncer::requestSync));
        syncer.close();

        // Then
        assertThat(failures).singleElement(THROWABLE).hasRootCauseMessage("broken");
        assertThat(rounds).isEmpty();
    }

    private List<Client> clients(int count, Runnable onSynced) {
        return Stream.<Client>generate(() -> new Client() {
                    @Override
                    public void onSynced(SyncTask task) {
                        onSynced.run();
                        super.onSynced(task);
                    }
                })
                .limit(count)
                .toList();
    }

    @Test
    void neverReportsAnythingDurableAfterAFailure() {
        // Given
        failing = true;
        Client failed = new Client();
        Client later = new Client();
        syncer.requestSync(failed);
        firstRoundMayEnd.countDown();
        await().until(() -> !failures.isEmpty());

        // When
        failing = false;
        syncer.requestSync(later);
        syncer.close();

        // Then
        assertThat(failed.synced).hasValue(0);
        assertThat(later.synced).hasValue(0);
        assertThat(failures).hasSize(1);
        assertThat(rounds).isEmpty();
    }
}
