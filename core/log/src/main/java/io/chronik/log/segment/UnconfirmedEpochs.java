package io.chronik.log.segment;

import io.chronik.log.disk.Disk;
import io.chronik.log.epoch.LeaderEpochHistory;
import io.chronik.log.file.PartitionDirectory;
import java.io.IOException;
import java.util.List;

/// The leader epochs that recovery has taken from batch headers, where no checksum covers them, until the other
/// replicas have confirmed them (`docs/design/log.md`). A flipped epoch fits between its neighbours only where an
/// epoch begins. Thread-safe.
public final class UnconfirmedEpochs {
    /// An empty file, which says that the stored epochs are not confirmed.
    public static final String FILE = "unconfirmed-epochs";

    private final Disk disk;
    private final PartitionDirectory directory;
    private volatile long fromOffset;
    private volatile long toOffset;
    private volatile boolean isPending;
    private boolean isStored;

    public UnconfirmedEpochs(Disk disk, PartitionDirectory directory) {
        this.disk = disk;
        this.directory = directory;
    }

    /// Recovery has read the epochs of [from, to) from their batches. `hasFile` if an earlier one is not confirmed.
    public synchronized void onRecovered(long from, long to, boolean hasFile) {
        fromOffset = hasFile ? 0 : from;
        toOffset = to;
        isStored = hasFile;
        isPending = hasFile;
    }

    /// Begins to wait for a confirmation, unless no epoch begins among those batches. Damage may hide one that does.
    public void doubt(LeaderEpochHistory epochs, boolean isDamaged) {
        if (!starts(epochs).isEmpty() || (isDamaged && fromOffset < toOffset)) isPending = true;
    }

    public boolean isPending() {
        return isPending;
    }

    /// The offsets at which those of `epochs` begin that are in doubt.
    public List<Long> starts(LeaderEpochHistory epochs) {
        return epochs.starts().stream()
                .map(LeaderEpochHistory.Start::startOffset)
                .filter(offset -> offset >= fromOffset && offset < toOffset)
                .toList();
    }

    /// Call it before the epochs are stored, because the next recovery trusts them then.
    public synchronized void store() throws IOException {
        if (!isPending || isStored) return;
        disk.open(directory.file(FILE), true).close();
        isStored = true;
    }

    public synchronized void confirm() throws IOException {
        if (isStored) disk.delete(directory.file(FILE));
        isStored = false;
        isPending = false;
    }
}
