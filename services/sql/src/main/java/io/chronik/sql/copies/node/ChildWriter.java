package io.chronik.sql.copies.node;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.api.ServiceCluster;
import io.chronik.api.child.ChildAccess;
import io.chronik.api.client.Impersonation;
import io.chronik.api.memory.ChildMemory.Reservation;
import io.chronik.api.memory.ProcessBudget.Child;
import io.chronik.protocol.Failure;
import io.chronik.sql.copies.child.CopyCall;
import io.chronik.sql.copies.child.WrittenFile;
import io.chronik.sql.process.EngineProcess;
import io.chronik.sql.process.EngineProcesses;
import java.nio.file.Path;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Has a child process write the files. It starts with the first file, and ends when it is idle. Not thread-safe.
final class ChildWriter implements CopyWriter, AutoCloseable {
    private static final String MAIN_CLASS = "io.chronik.sql.copies.child.CopyChild";

    /// A file may take this long, plus the time that the throttle allows for a gibibyte.
    private static final long TIMEOUT_SECONDS = 900;

    /// Otherwise a child that cannot run would be started for every partition in turn.
    private static final long RESTART_PAUSE_NS = TimeUnit.SECONDS.toNanos(3);

    /// A new child keeps its memory this long, so that queries that wait for it do not cause a start for every file.
    private static final long MIN_TURN_NS = TimeUnit.SECONDS.toNanos(5);

    private final ServiceCluster cluster;
    private final EngineProcesses processes;
    private final long bytesPerSecond;
    private @Nullable EngineProcess<CopyCall, WrittenFile> child;
    private long startedNs;
    private long lastUsedNs;
    private @Nullable String lastDeath;

    ChildWriter(ServiceCluster cluster, EngineProcesses processes) {
        this.cluster = cluster;
        this.processes = processes;
        bytesPerSecond = cluster.node().config().settings().longNumber("chronik.sql.parquet.max.bytes.per.second");
    }

    @Override
    public WrittenFile write(ScannedTopic topic, PartitionRange range, long maxBytes, Path path) {
        if (!cluster.node().config().settings().flag("chronik.sql.enable"))
            throw new Failure("SQL is disabled on this node (chronik.sql.enable)");
        if (lastDeath != null && System.nanoTime() - lastUsedNs < RESTART_PAUSE_NS) throw new Failure(lastDeath);
        lastDeath = null;
        EngineProcess<CopyCall, WrittenFile> process = child;
        if (process == null || !process.resume() || process.isBloated()) {
            close();
            Reservation memory = cluster.memory().children().reserve(Child.COPIER);
            process = processes.start(MAIN_CLASS, CopyCall.PROTOCOL, memory);
            startedNs = System.nanoTime();
            child = process;
        }
        var access = ChildAccess.of(cluster.client(), Impersonation.OF_NODE);
        try {
            return process.send(new CopyCall(access, topic, range, maxBytes, bytesPerSecond, path.toString()))
                    .get(TIMEOUT_SECONDS + (1L << 30) / bytesPerSecond, TimeUnit.SECONDS);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof Failure failure) throw failure;
            lastDeath = "the process that writes them has ended: "
                    + requireNonNull(e.getCause()).getMessage();
            throw new Failure(lastDeath, process.ranOutOfMemory() ? new OutOfMemory() : e);
        } catch (java.util.concurrent.TimeoutException e) {
            process.kill("it stopped responding");
            throw new Failure("the process that writes them has stopped responding", e);
        } catch (InterruptedException e) {
            process.kill("the node is shutting down");
            Thread.currentThread().interrupt();
            throw new Failure("the node is shutting down", e);
        } finally {
            lastUsedNs = System.nanoTime();
            if (lastUsedNs - startedNs >= MIN_TURN_NS) process.onIdle();
        }
    }

    void closeIfIdle(long idleMs) {
        if (System.nanoTime() - lastUsedNs >= TimeUnit.MILLISECONDS.toNanos(idleMs)) close();
        else if (child != null) child.onIdle();
    }

    @Override
    public void close() {
        if (child != null) child.close();
        child = null;
    }
}
