package io.chronik.simulator.links;

import io.chronik.links.mirror.MirrorFailure;
import io.chronik.links.mirror.MirrorProgress;
import io.chronik.links.mirror.MirrorStep;
import io.chronik.links.mirror.PartitionMirror;
import io.chronik.links.mirror.SourceFetch;
import io.chronik.replication.Partition;
import io.chronik.simulator.Cluster;
import io.chronik.simulator.Replica;
import io.chronik.simulator.environment.SeededRandom;
import io.chronik.simulator.environment.SimulatedProcess;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/// Replaces the link's client on one leader: it performs the steps of a real [PartitionMirror] over the simulated
/// network. Unlike the real client, it often misses that the source's leader has changed.
final class SimulatedFetcher {
    private static final int TIMEOUT_MS = 100;
    private static final int IDLE_MS = 20;

    private final Cluster cluster;
    private final SourcePartition source;
    private final SeededRandom chance;
    private final Replica replica;
    private final SimulatedProcess process;
    private final int leaderEpoch;
    private final PartitionMirror mirror;
    private int sourceEpoch;
    private @Nullable MirrorFailure failure;
    private boolean stopped;
    private boolean withholds;

    /// Only the response to the latest request is used.
    private long ticket;

    SimulatedFetcher(Cluster cluster, SourcePartition source, SeededRandom chance, Replica replica) {
        this.cluster = cluster;
        this.source = source;
        this.chance = chance;
        this.replica = replica;
        this.process = replica.node().running().orElseThrow().process();
        this.leaderEpoch = replica.partition().view().leaderEpoch();
        this.mirror = new PartitionMirror(
                replica.partition().mirror(),
                leaderEpoch,
                Uuid.ZERO_UUID,
                offset -> replica.partition().mirror().onSourceStart(offset, leaderEpoch));
        this.sourceEpoch = source.leaderEpoch();
        tell(ticket, mirror::next);
    }

    boolean isOf(Partition partition) {
        return replica.partition().equals(partition) && partition.view().leaderEpoch() == leaderEpoch;
    }

    void stop() {
        stopped = true;
    }

    boolean isStopped() {
        return stopped;
    }

    MirrorProgress progress() {
        return mirror.progress();
    }

    Optional<MirrorFailure> failure() {
        return Optional.ofNullable(failure);
    }

    private void tell(long ofTicket, Supplier<MirrorStep> event) {
        process.run(() -> replica.partition().lane().execute(() -> {
            if (stopped || ticket != ofTicket) return;
            MirrorStep step = event.get();
            cluster.trace("link: %s: %s", replica, step);
            perform(step, ++ticket);
        }));
    }

    private void perform(MirrorStep step, long mine) {
        switch (step) {
            case MirrorStep.Fetch(long offset) -> request(mine, () -> fetch(offset, mine));
            case MirrorStep.ListOffsets _ ->
                request(mine, () -> {
                    long startOffset = source.startOffset();
                    long endOffset = source.endOffset();
                    respond(mine, () -> mirror.onOffsets(startOffset, endOffset));
                });
            case MirrorStep.Wait(long delayMs) -> process.afterMs(delayMs, () -> tell(mine, mirror::next));
            case MirrorStep.Stopped(MirrorFailure cause) -> failure = cause;
            case MirrorStep.Ended _ -> stop();
        }
    }

    private void request(long mine, Runnable atSource) {
        cluster.network().send(replica.node().id(), SourcePartition.ADDRESS, () -> {
            if (source.responds()) atSource.run();
        });
        process.afterMs(TIMEOUT_MS, () -> {
            if (ticket == mine) tell(mine, mirror::onInterrupted);
        });
    }

    private void respond(long mine, Supplier<MirrorStep> event) {
        cluster.network().send(SourcePartition.ADDRESS, replica.node().id(), () -> tell(mine, event));
    }

    private void fetch(long offset, long mine) {
        boolean notLeader = sourceEpoch != source.leaderEpoch() && chance.percent(30);
        sourceEpoch = source.leaderEpoch();
        if (notLeader) respond(mine, mirror::onInterrupted);
        else if (offset < source.startOffset() || offset > source.endOffset()) respond(mine, mirror::onOutOfRange);
        else {
            withholds = chance.percent(withholds ? 50 : 3);
            SourceFetch fetched = source.fetch(offset, withholds ? 0 : (int) chance.between(1, 1_200));
            long waitMs = offset == source.endOffset() ? chance.between(0, 2 * IDLE_MS) : 0;
            cluster.time().afterMs(waitMs, () -> respond(mine, () -> mirror.onFetched(fetched)));
        }
    }
}
