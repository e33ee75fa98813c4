package io.chronik.quorum.directory;

import io.chronik.log.disk.Disk;
import io.chronik.quorum.NodeIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.kafka.raft.ElectionState;
import org.apache.kafka.server.common.OffsetAndEpoch;

/// How far a node's metadata log and votes have got. It is kept apart from both, so that a start can tell a file
/// that was truncated, deleted or rolled back from one that never had more.
///
///     crc32c int32 | endOffset int64 | lastEpoch int32 | voteRank int64
///     crc32c: of the node's identity and everything behind it.
///
/// @param voteRank see [#rankOf]
public record RaftProgress(OffsetAndEpoch end, long voteRank) {
    public static final RaftProgress NONE = new RaftProgress(new OffsetAndEpoch(0, 0), 0);

    static final int SIZE_BYTES = 24;

    /// Grows with the epoch, and within an epoch when the node can no longer vote in it.
    public static long rankOf(ElectionState state) {
        return 2L * state.epoch() + (state.hasVoted() || state.hasLeader() ? 1 : 0);
    }

    /// Empty if the file is missing, damaged, or from before the directory got this identity.
    public static Optional<RaftProgress> read(Path file, NodeIdentity identity) {
        try {
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
            if (bytes.remaining() < SIZE_BYTES || bytes.getInt() != crc(bytes, identity)) return Optional.empty();
            return Optional.of(new RaftProgress(new OffsetAndEpoch(bytes.getLong(), bytes.getInt()), bytes.getLong()));
        } catch (IOException unreadable) {
            return Optional.empty();
        }
    }

    /// Overwrites the file in place. Durable when it returns.
    public void write(Disk disk, Path path, NodeIdentity identity) {
        ByteBuffer bytes = ByteBuffer.allocate(SIZE_BYTES)
                .putInt(0)
                .putLong(end.offset())
                .putInt(end.epoch())
                .putLong(voteRank);
        try (Disk.DiskFile file = disk.open(path, true)) {
            file.write(bytes.putInt(0, crc(bytes, identity)).flip(), 0);
            file.sync();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + path, e);
        }
    }

    static int crc(ByteBuffer file, NodeIdentity identity) {
        CRC32C crc = new CRC32C();
        crc.update(identity.internalClusterId().getBytes(StandardCharsets.UTF_8));
        crc.update(identity.directoryId().toString().getBytes(StandardCharsets.UTF_8));
        crc.update(file.slice(Integer.BYTES, SIZE_BYTES - Integer.BYTES));
        return (int) crc.getValue();
    }
}
