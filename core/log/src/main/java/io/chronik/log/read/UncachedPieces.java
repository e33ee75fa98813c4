package io.chronik.log.read;

import io.chronik.log.disk.Disk;
import io.chronik.log.file.Tail;
import io.chronik.log.segment.OffsetIndex;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// The pieces of a segment file of which the page cache had nothing before a bulk read. Dropping them afterwards lets
/// the next read use the same memory, and leaves in the cache what consumers had there. Blocks.
record UncachedPieces(Disk disk, Path file, List<Long> positions) {
    /// See [LogView#cacheRestorer].
    static UncachedPieces of(LogState state, long fromOffset, long limitOffset, int maxBytes) {
        int index = state.indexOf(fromOffset);
        Segment segment = state.segments().get(index);
        Disk disk = state.files().disk();
        Path file = segment.file().path();
        List<Long> positions = new ArrayList<>();
        try {
            OffsetIndex offsets =
                    state.files().indexes().near(segment, fromOffset, maxBytes).offsets();
            long from = offsets.floorPosition(Math.max(fromOffset, segment.baseOffset()));
            long to = limitOffset < state.nextOffset(index)
                    ? offsets.floorPosition(limitOffset)
                    : state.endPosition(index);
            to = Math.min(to, from + maxBytes);
            if (state.isLast(index)) {
                // The piece that is still being written is where the consumers are.
                Tail tail = segment.file().tail();
                to = Math.min(to, pieceOf(tail == null ? state.endPosition(index) : tail.writtenBytes()));
            }
            for (long piece = pieceOf(from); piece < to; piece += DiskCheck.PIECE_BYTES) {
                if (disk.isUncached(file, piece, piece + DiskCheck.PIECE_BYTES)) positions.add(piece);
            }
        } catch (IOException _) {
            // The read reports it.
        }
        return new UncachedPieces(disk, file, positions);
    }

    private static long pieceOf(long position) {
        return position - position % DiskCheck.PIECE_BYTES;
    }

    void drop() {
        try {
            for (long piece : positions) disk.dropCached(file, piece, piece + DiskCheck.PIECE_BYTES);
        } catch (IOException _) {
            // It is only advice, and the file may have been deleted.
        }
    }
}
