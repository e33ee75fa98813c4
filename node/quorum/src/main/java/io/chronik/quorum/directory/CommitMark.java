package io.chronik.quorum.directory;

import io.chronik.base.Tags;
import io.chronik.log.disk.Disk;
import io.chronik.net.peer.TaggedFields;
import io.chronik.quorum.NodeIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Message;
import org.apache.kafka.server.common.OffsetAndEpoch;

/// A batch of the metadata log that a node knows to be committed. Every later leader has it, unless a majority has
/// lost or rolled back its disks.
///
/// It follows the [RaftProgress] in its file, where earlier releases ignore it:
///
///     crc32c int32 | offset int64 | epoch int32 | timestampMs int64
///
/// @param offset the batch's first offset
/// @param timestampMs tells two batches apart if a forgetful majority has used their epoch again
public record CommitMark(long offset, int epoch, long timestampMs) {
    private static final int SIZE_BYTES = 20;

    /// A log that has this batch ends here or later.
    public OffsetAndEpoch leastEnd() {
        return new OffsetAndEpoch(offset + 1, epoch);
    }

    /// Returns `message`, with this mark in a field that earlier releases ignore.
    public <M extends Message> M addTo(M message) {
        return TaggedFields.add(message, Tags.COMMIT_MARK, bytes());
    }

    public static Optional<CommitMark> in(Message message) {
        return TaggedFields.find(message, Tags.COMMIT_MARK, SIZE_BYTES).map(CommitMark::of);
    }

    /// Whether the leader has rejected a fetch with this mark, or offers a snapshot that ends before it. One that ends
    /// just there is the normal response to a fetch of the marked batch itself.
    public boolean isForgottenIn(FetchResponseData response, boolean fetchesMark) {
        return TaggedFields.find(response, Tags.OTHER_HISTORY).isPresent()
                || response.responses().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .mapToLong(partition -> partition.snapshotId().endOffset())
                        .anyMatch(endOffset -> endOffset > 0 && endOffset < (fetchesMark ? offset : offset + 1));
    }

    private byte[] bytes() {
        return ByteBuffer.allocate(SIZE_BYTES)
                .putLong(offset)
                .putInt(epoch)
                .putLong(timestampMs)
                .array();
    }

    private static CommitMark of(ByteBuffer bytes) {
        return new CommitMark(bytes.getLong(), bytes.getInt(), bytes.getLong());
    }

    /// Empty if it is missing, damaged, or from before the directory got this identity.
    public static Optional<CommitMark> read(Path file, NodeIdentity identity) {
        try {
            byte[] all = Files.readAllBytes(file);
            if (all.length < 2 * RaftProgress.SIZE_BYTES) return Optional.empty();
            ByteBuffer bytes = ByteBuffer.wrap(all).slice(RaftProgress.SIZE_BYTES, RaftProgress.SIZE_BYTES);
            return bytes.getInt() == RaftProgress.crc(bytes, identity) ? Optional.of(of(bytes)) : Optional.empty();
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /// It becomes durable with the next progress. Until then a power failure can leave an earlier mark, which is true
    /// as well.
    public void write(Disk disk, Path path, NodeIdentity identity) {
        ByteBuffer bytes =
                ByteBuffer.allocate(RaftProgress.SIZE_BYTES).putInt(0).put(bytes());
        try (Disk.DiskFile file = disk.open(path, true)) {
            file.write(bytes.putInt(0, RaftProgress.crc(bytes, identity)).flip(), RaftProgress.SIZE_BYTES);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + path, e);
        }
    }
}
