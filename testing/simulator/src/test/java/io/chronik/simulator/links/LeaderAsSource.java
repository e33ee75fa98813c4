package io.chronik.simulator.links;

import io.chronik.links.mirror.SourceFetch;
import io.chronik.log.disk.LogFailure;
import io.chronik.log.read.LogSlice;
import io.chronik.log.segment.LogDamaged;
import io.chronik.replication.PartitionView;
import io.chronik.simulator.Cluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;

/// A partition of a simulated cluster, as its leader serves it to a link.
final class LeaderAsSource implements SourcePartition {
    private final Cluster cluster;
    private final int index;
    private long stalledUntilMs;

    LeaderAsSource(Cluster cluster, int index) {
        this.cluster = cluster;
        this.index = index;
    }

    /// The link gets no response before then.
    void stallUntil(long timeMs) {
        stalledUntilMs = Math.max(stalledUntilMs, timeMs);
    }

    private Optional<PartitionView> leader() {
        return cluster.replicas(index).stream()
                .filter(replica -> replica.running().process().runs())
                .map(replica -> replica.partition().view())
                .filter(view -> view.servesLatest() && view.leaderEpoch() == leaderEpoch())
                .findFirst();
    }

    @Override
    public boolean responds() {
        return cluster.time().nowMs() >= stalledUntilMs && leader().isPresent();
    }

    @Override
    public int leaderEpoch() {
        return cluster.state(index).leaderEpoch();
    }

    @Override
    public long startOffset() {
        return leader().orElseThrow().startOffset();
    }

    @Override
    public long endOffset() {
        return leader().orElseThrow().highWatermark();
    }

    @Override
    public SourceFetch fetch(long offset, int maxBytes) {
        MemoryRecords records = maxBytes == 0 || offset == endOffset() ? MemoryRecords.EMPTY : read(offset, maxBytes);
        return new SourceFetch(offset, records, endOffset(), startOffset(), false);
    }

    private MemoryRecords read(long offset, int maxBytes) {
        try (LogSlice slice = leader().orElseThrow().log().read(offset, endOffset(), maxBytes, true)) {
            return MemoryRecords.readableRecords(slice.copy());
        } catch (LogDamaged | LogFailure onBadDisk) {
            return MemoryRecords.EMPTY;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
