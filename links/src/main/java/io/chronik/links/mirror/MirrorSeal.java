package io.chronik.links.mirror;

import io.chronik.log.batch.EndMarker;
import io.chronik.log.batch.MirroredProducerIds;
import io.chronik.log.read.LogView;
import io.chronik.replication.MirrorRole;
import io.chronik.replication.PartitionView;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The final state of a mirror that is being promoted. The source's batches end at `endOffset`, and are followed by
/// one marker for each transaction in `aborted`. It is read from the log, so every leader reports the same.
public record MirrorSeal(long endOffset, List<OpenTransaction> aborted) {
    public MirrorSeal {
        aborted = List.copyOf(aborted);
    }

    /// Empty until the leader has stopped copying, has aborted the open transactions, and has committed all of that.
    /// Reads from the disk, and throws `LogFailure` if that fails.
    public static Optional<MirrorSeal> of(PartitionView view) {
        MirrorRole role = view.assignment().mirror();
        LogView log = view.log();
        if (role == null || !role.sealed() || !view.leading()) return Optional.empty();
        if (view.lastStableOffset() < log.endOffset()) return Optional.empty();
        List<OpenTransaction> aborted = new ArrayList<>();
        long endOffset = log.endOffset();
        for (; endOffset > log.startOffset(); endOffset--) {
            ByteBuffer batch = BatchComparison.readBatch(log, endOffset - 1);
            EndMarker.Written written = batch.hasRemaining() ? EndMarker.read(batch, 0) : null;
            if (written == null || written.offset() != endOffset - 1) break;
            if (written.began() == null || !written.marker().isOfPromotion()) break;
            aborted.addFirst(new OpenTransaction(
                    MirroredProducerIds.sourceIdOf(written.marker().producerId()),
                    written.began().firstOffset()));
        }
        return Optional.of(new MirrorSeal(endOffset, aborted));
    }
}
