package io.chronik.simulator.environment;

import io.chronik.log.SimulatedLogs;
import io.chronik.log.sync.DiskSyncer;
import io.chronik.log.sync.SyncTask;
import io.chronik.partitions.handover.WatchedDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/// Group commit in virtual time. Syncs run one at a time, and a request that arrives during a sync joins the next
/// one. The bytes become durable at a random moment during the sync.
public final class VirtualSyncer implements DiskSyncer {
    private final SimulatedProcess process;
    private final SeededRandom chance;
    private final SimulatedLogs logs;
    private final Faults faults;
    private final Set<Client> waiting = new LinkedHashSet<>();
    private DiskSpeed speed = new DiskSpeed();
    private BooleanSupplier mayLoseFiles = () -> false;
    private boolean busy;
    private long begunMs;
    private long lastMs = -1;

    public VirtualSyncer(SimulatedProcess process, SeededRandom chance, SimulatedLogs logs, Faults faults) {
        this.process = process;
        this.chance = chance;
        this.logs = logs;
        this.faults = faults;
    }

    /// Puts this syncer on a disk that can be slow or full, and returns that as the node's self-check sees it.
    public WatchedDisk on(DiskSpeed diskSpeed, BooleanSupplier isFull) {
        speed = diskSpeed;
        return new WatchedDisk() {
            @Override
            public Writes takeWrites() {
                Writes writes = new Writes(busy ? Math.max(lastMs, nowMs() - begunMs) : lastMs, false);
                if (!busy) lastMs = -1;
                return writes;
            }

            @Override
            public CompletableFuture<State> probe() {
                CompletableFuture<State> found = new CompletableFuture<>();
                speed.pass(process, () -> found.complete(isFull.getAsBoolean() ? State.FULL : State.WRITABLE));
                return found;
            }
        };
    }

    /// On such a disk, a missing file stops the node. On any other, it fails the seed.
    public void mayLoseFilesIf(BooleanSupplier condition) {
        mayLoseFiles = condition;
    }

    private long nowMs() {
        return process.exactLane().nowMs();
    }

    @Override
    public void requestSync(Client client) {
        waiting.add(client);
        if (!busy) begin();
    }

    private void begin() {
        busy = true;
        begunMs = nowMs();
        process.afterUs(chance.between(0, 100), () -> {
            List<Client> clients = List.copyOf(waiting);
            waiting.clear();
            List<SyncTask> tasks = new ArrayList<>();
            for (Client client : clients) tasks.add(client.syncTask());
            long durationUs = durationUs();
            long durableUs = chance.between(0, durationUs);
            process.afterUs(
                    durableUs,
                    () -> speed.pass(process, () -> {
                        if (sync(tasks)) process.afterUs(durationUs - durableUs, () -> end(clients, tasks));
                    }));
        });
    }

    private long durationUs() {
        if (chance.percent(faults.slowSyncPercent())) return chance.between(5_000, 150_000);
        return chance.between(100, 4_000);
    }

    private boolean sync(List<SyncTask> tasks) {
        SimulatedLogs.Round round = faults.journal() && chance.percent(70)
                ? SimulatedLogs.Round.JOURNAL
                : chance.percent(50) ? SimulatedLogs.Round.EACH_FILE : SimulatedLogs.Round.FILE_SYSTEM;
        try {
            logs.sync(tasks, round);
            return true;
        } catch (IOException e) {
            if (!(e instanceof NoSuchFileException && mayLoseFiles.getAsBoolean())) throw new UncheckedIOException(e);
            logs.onSyncFailed(e);
            return false;
        }
    }

    private void end(List<Client> clients, List<SyncTask> tasks) {
        for (int i = 0; i < clients.size(); i++) clients.get(i).onSynced(tasks.get(i));
        busy = false;
        lastMs = nowMs() - begunMs;
        if (!waiting.isEmpty()) begin();
    }

    @Override
    public void close() {}
}
