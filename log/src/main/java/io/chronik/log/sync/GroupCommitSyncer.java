package io.chronik.log.sync;

import io.chronik.log.disk.ShortTimeSlice;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The group commit loop of one data directory (ADR 0001). One thread takes all waiting clients, makes their tasks
/// durable through a [SyncStrategy], and notifies them. Clients that request a sync meanwhile form the next group.
///
/// ## Invariants
///
/// - No request is lost. A client is removed from `waiting` *before* its task is taken, so an append is either part
///   of that task or queues the client again.
/// - `onSynced` is called only after the whole group is durable.
/// - The first failure ends the loop, and neither that group nor a later one is reported as durable. An fsync is
///   never retried: after a failure Linux marks the pages clean, so a retry would succeed although the data is
///   lost.
/// - The queue holds each client at most once, so the number of partitions bounds it. Clients are compared by
///   identity and must not override `equals`.
///
/// ## Threads
///
/// [#requestSync] is called on the partitions' lanes and never blocks. Everything else runs on the syncer thread.
/// That thread sets `parked` before it checks the queue, and a requester adds to the queue before it checks
/// `parked`, so a wake-up cannot be missed.
public final class GroupCommitSyncer implements DiskSyncer {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCommitSyncer.class);

    /// Requesting a [ShortTimeSlice] takes tens of milliseconds, so it is done after this many group commits and
    /// not at startup.
    private static final int COMMITS_UNTIL_BUSY = 1_000;

    private final SyncStrategy strategy;
    private final Listener listener;
    private final Thread thread;
    private final Set<Client> waiting = ConcurrentHashMap.newKeySet();
    private final ConcurrentLinkedQueue<Client> queue = new ConcurrentLinkedQueue<>();

    /// The thread is parked or about to park, so a requester must wake it.
    private volatile boolean parked;

    private volatile boolean closing;
    private volatile boolean failed;
    private long groupCommits;

    public GroupCommitSyncer(SyncStrategy strategy, ThreadFactory threadFactory, Listener listener) {
        this.strategy = strategy;
        this.listener = listener;
        this.thread = threadFactory.newThread(this::run);
        thread.start();
    }

    @Override
    public void requestSync(Client client) {
        if (!waiting.add(client)) return;
        queue.add(client);
        if (parked) LockSupport.unpark(thread);
    }

    private void run() {
        while (!failed) {
            if (!queue.isEmpty()) commitGroup();
            else if (closing) return;
            else park();
        }
        queue.clear();
    }

    private void park() {
        parked = true;
        if (queue.isEmpty() && !closing) LockSupport.park(this);
        parked = false;
    }

    private void commitGroup() {
        try {
            long beginNs = System.nanoTime();
            List<Client> clients = takeWaiting();
            List<SyncTask> tasks = new ArrayList<>(clients.size());
            long bytes = 0;
            for (Client client : clients) {
                SyncTask task = client.syncTask();
                tasks.add(task);
                bytes += task.bytes();
            }
            strategy.sync(tasks);
            for (int i = 0; i < clients.size(); i++) clients.get(i).onSynced(tasks.get(i));
            listener.onGroupCommit(clients.size(), bytes, System.nanoTime() - beginNs);
            if (++groupCommits == COMMITS_UNTIL_BUSY) ShortTimeSlice.ask();
        } catch (IOException | RuntimeException | Error e) {
            fail(e);
        }
    }

    /// A client can request another sync as soon as it is removed from `waiting`. That request joins the next
    /// group.
    private List<Client> takeWaiting() {
        List<Client> clients = new ArrayList<>();
        for (Client client = queue.poll(); client != null; client = queue.poll()) {
            waiting.remove(client);
            clients.add(client);
        }
        return clients;
    }

    private void fail(Throwable cause) {
        failed = true;
        LOG.atError().setCause(cause).log("fsync failed; nothing in this group commit is acknowledged");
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
        strategy.close();
    }
}
