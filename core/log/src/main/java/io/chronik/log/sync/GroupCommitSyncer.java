package io.chronik.log.sync;

import io.chronik.base.Wakeups;
import io.chronik.log.disk.linux.ShortTimeSlice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The group commit loop of one data directory (`docs/design/log.md`). One thread takes all waiting clients,
/// makes their tasks durable through a [SyncStrategy], and notifies them. Clients that request a sync
/// meanwhile form the next group. On a slow disk, that one can begin before its predecessor has ended.
///
/// ## Invariants
///
/// - No request is lost. A client is removed from `waiting` *before* its task is taken, so an append is either part
///   of that task or queues the client again.
/// - `onSynced` is called only after the whole group and all earlier ones are durable, and in their order. Each log
///   checks that for its own bytes, in `LogSyncTask.onJournaled` and `SyncProgress.onSynced`.
/// - The requests that a thread makes in one [batch][Wakeups#batch] join the same group, so a Produce request waits
///   for one group commit.
/// - The first failure ends the loop, and neither that group nor a later one is reported as durable. An fsync is
///   never retried: after a failure Linux marks the pages clean, so a retry would succeed although the data is
///   lost.
/// - `waiting` holds each client at most once, so the number of partitions bounds it. Clients are compared by
///   identity and must not override `equals`.
///
/// ## Threads
///
/// [#requestSync] is called on the partitions' lanes. It takes the lock of `waiting` once per batch, and nobody holds
/// that lock during I/O. Everything else runs on the syncer thread, or on the helpers of [Completions] and
/// [OverlappedCommits].
public final class GroupCommitSyncer implements DiskSyncer {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCommitSyncer.class);

    /// Requesting a [ShortTimeSlice] takes tens of milliseconds, so it is done after this many group commits and
    /// not at startup.
    private static final int COMMITS_UNTIL_BUSY = 1_000;

    private final SyncStrategy strategy;
    private final Completions completions;
    private final OverlappedCommits overlapped;
    private final Listener listener;
    private final Thread thread;
    private final ThreadLocal<Requests> requests = ThreadLocal.withInitial(Requests::new);

    /// Guarded by itself.
    private final Set<Client> waiting = new LinkedHashSet<>();

    private volatile @Nullable CommitSpacing spacing;

    private volatile boolean closing;
    private volatile boolean failed;
    private long groupCommits;

    /// `cores` decides how many threads may share the notification of a large group.
    public GroupCommitSyncer(SyncStrategy strategy, int cores, ThreadFactory threadFactory, Listener listener) {
        this.strategy = strategy;
        this.completions = new Completions(cores, threadFactory);
        this.overlapped = new OverlappedCommits(threadFactory, listener::onGroupCommitBegun, this::fail);
        this.listener = listener;
        this.thread = threadFactory.newThread(this::run);
        thread.start();
    }

    @Override
    public void requestSync(Client client) {
        requests.get().add(client);
    }

    @Override
    public void allowSpacing() {
        if (spacing == null) spacing = new CommitSpacing(CpuWait::ofThisThreadNs);
    }

    /// The requests of one thread's current batch.
    private final class Requests implements Runnable {
        private final List<Client> clients = new ArrayList<>();

        void add(Client client) {
            clients.add(client);
            if (clients.size() == 1) Wakeups.submit(this);
        }

        @Override
        public void run() {
            boolean first;
            synchronized (waiting) {
                first = waiting.isEmpty();
                waiting.addAll(clients);
            }
            clients.clear();
            if (first) LockSupport.unpark(thread);
        }
    }

    private void run() {
        try {
            while (!failed && overlapped.awaitFewerThan(strategy.overlap())) {
                boolean last = closing; // Read first, so that the requests from before the close are taken.
                List<Client> clients = takeWaiting();
                if (!clients.isEmpty()) commit(clients);
                else if (last) return;
                else LockSupport.park(this);
            }
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
        }
    }

    /// A client can request another sync as soon as it is removed from `waiting`. That request joins the next
    /// group.
    private List<Client> takeWaiting() {
        synchronized (waiting) {
            if (waiting.isEmpty()) return new ArrayList<>();
            List<Client> clients = new ArrayList<>(waiting);
            for (Client client : clients) waiting.remove(client); // `clear` would visit the whole table.
            return clients;
        }
    }

    private void commit(List<Client> clients) throws IOException {
        long beginNs = System.nanoTime();
        List<SyncTask> tasks = new ArrayList<>(clients.size());
        for (Client client : clients) tasks.add(client.syncTask());
        long spacingNs = spacingNs(tasks, beginNs);
        SyncStrategy.Write write = spacingNs > 0 ? null : strategy.begin(tasks).orElse(null);
        if (write != null) {
            overlapped.begin(beginNs, write, () -> {
                tasks.forEach(SyncTask::onJournaled);
                end(clients, tasks, beginNs);
            });
        } else if (overlapped.awaitFewerThan(1)) {
            listener.onGroupCommitBegun(beginNs);
            strategy.sync(tasks);
            end(clients, tasks, beginNs);
            pause(Math.max(strategy.gatherNs(), beginNs + spacingNs - System.nanoTime()));
        }
        if (++groupCommits == COMMITS_UNTIL_BUSY) ShortTimeSlice.ask();
    }

    private long spacingNs(List<SyncTask> tasks, long nowNs) {
        CommitSpacing policy = spacing;
        if (policy == null) return 0;
        policy.onCommit(tasks.size(), SyncTask.bytesOf(tasks), nowNs);
        return policy.spacingNs();
    }

    private void pause(long durationNs) {
        if (durationNs <= 0) return;
        long endNs = System.nanoTime() + durationNs;
        for (long leftNs = durationNs; leftNs > 0; leftNs = endNs - System.nanoTime())
            LockSupport.parkNanos(this, leftNs);
    }

    private void end(List<Client> clients, List<SyncTask> tasks, long beginNs) {
        completions.complete(clients, tasks);
        listener.onGroupCommit(clients.size(), SyncTask.bytesOf(tasks), System.nanoTime() - beginNs);
    }

    private void fail(Throwable cause) {
        failed = true;
        LOG.atError().setCause(cause).log("a group commit failed; nothing in it is acknowledged");
        listener.onSyncFailed(cause);
    }

    @Override
    public void close() {
        if (closing) return;
        closing = true;
        LockSupport.unpark(thread);
        try {
            thread.join();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        overlapped.close();
        completions.close();
        strategy.close();
    }
}
