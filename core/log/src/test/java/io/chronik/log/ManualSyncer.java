package io.chronik.log;

import io.chronik.log.sync.DiskSyncer;
import io.chronik.log.sync.SyncTask;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Syncs when the test says so.
public final class ManualSyncer implements DiskSyncer {
    private final Set<Client> waiting = new LinkedHashSet<>();

    @Override
    public void requestSync(Client client) {
        waiting.add(client);
    }

    /// One group commit: takes everybody who asked, syncs, then tells them.
    public void runRound() {
        List<Client> clients = List.copyOf(waiting);
        waiting.clear();
        List<SyncTask> tasks = new ArrayList<>();
        for (Client client : clients) tasks.add(client.syncTask());
        try {
            for (SyncTask task : tasks) task.sync();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (int i = 0; i < clients.size(); i++) clients.get(i).onSynced(tasks.get(i));
    }

    @Override
    public void close() {}
}
