package io.chronik.log.read;

import io.chronik.log.disk.Disk;
import io.chronik.log.file.Tail;
import io.chronik.log.segment.BatchCursor;
import io.chronik.log.segment.DamagedRange;
import io.chronik.log.segment.FileWindow;
import io.chronik.log.segment.HeaderReplay;
import io.chronik.log.segment.Segment;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import org.jspecify.annotations.Nullable;

/// The log's part of a scrub. It opens each file anew and drops its cached pages, because an open descriptor or the
/// page cache can still have what the disk has lost. Blocks.
record DiskCheck(LogState state) {
    /// Pages are dropped in pieces of this size, each as the scrub reaches it. No page cache folio is larger.
    static final long PIECE_BYTES = 2 << 20;

    /// See [LogView#verify].
    LogView.Verified verify(long fromOffset, long limitOffset, int maxBytes, HeaderReplay.Sink headers)
            throws IOException {
        if (fromOffset <= state.startOffset() && state.files().directory().isCreated())
            state.files().damage().requestCheckpointCheck();
        long from = Math.max(fromOffset, state.startOffset());
        long limit = Math.min(limitOffset, state.endOffset());
        if (from >= limit) return new LogView.Verified(from, 0);
        int index = state.indexOf(from);
        Segment segment = state.segments().get(index);
        if (from <= Math.max(segment.baseOffset(), state.startOffset()))
            state.files().indexes().verify(segment);
        long bytes = 0;
        long doneOffset = from;
        try (Disk.DiskFile file = open(segment);
                BatchCursor cursor =
                        new BatchCursor(state.expected(index), state.files().damage(), source(segment, file))) {
            cursor.seek(from);
            cursor.expect(maxBytes);
            while (cursor.nextFrom(from) && cursor.baseOffset() < limit) {
                if (cursor.hole() == null) {
                    headers.onBatch(cursor.header(), 0);
                    bytes += cursor.nextPosition() - cursor.position();
                    doneOffset = cursor.nextOffset();
                }
                if (bytes >= maxBytes || cursor.nextOffset() >= limit)
                    return new LogView.Verified(cursor.nextOffset(), bytes);
            }
            return new LogView.Verified(Math.min(limit, cursor.nextOffset()), bytes);
        } catch (NoSuchFileException replacedMeanwhile) {
            // A retry would pass the same headers again.
            if (bytes == 0) throw replacedMeanwhile;
            return new LogView.Verified(doneOffset, bytes);
        }
    }

    private Disk.@Nullable DiskFile open(Segment segment) throws IOException {
        try {
            return state.files().disk().openToRead(segment.file().path());
        } catch (NoSuchFileException missing) {
            return null;
        }
    }

    /// Only the bytes that the file need not have yet come from the tail.
    private FileWindow.Source source(Segment segment, Disk.@Nullable DiskFile file) {
        if (file == null) return FileWindow.Source.MISSING;
        return (target, position) -> {
            Tail tail = segment.file().tail();
            int wanted = target.remaining();
            int written = tail == null ? wanted : Math.clamp(tail.writtenBytes() - position, 0, wanted);
            long piece = Math.ceilDiv(position, PIECE_BYTES) * PIECE_BYTES;
            if (piece < position + written) state.files().disk().dropCached(file.path(), piece, piece + PIECE_BYTES);
            // Nothing is loaded beyond this read, because the next one may drop it.
            state.files()
                    .pacer()
                    .load(state.files().disk(), file.path(), position, position + written, position + written);
            int count = file.read(target.slice(target.position(), written), position);
            target.position(target.position() + count);
            if (count < written || count == wanted) return count;
            segment.file().read((int) position + count, (int) position + wanted, target);
            return wanted;
        };
    }

    /// See [LogView#declareDamaged].
    void declareDamaged(long fromOffset, long toOffset) throws IOException {
        for (int i = state.indexOf(fromOffset); i < state.segments().size(); i++) {
            Segment segment = state.segments().get(i);
            if (segment.baseOffset() >= toOffset) return;
            try (BatchCursor cursor = state.cursor(i)) {
                cursor.seek(fromOffset);
                if (!cursor.nextFrom(fromOffset)) continue;
                int position = cursor.position();
                long from = Math.clamp(fromOffset, segment.baseOffset(), cursor.baseOffset());
                if (cursor.nextOffset() < toOffset) cursor.nextFrom(toOffset - 1);
                state.files()
                        .damage()
                        .report(
                                new DamagedRange(
                                        segment.baseOffset(),
                                        position,
                                        cursor.nextPosition(),
                                        from,
                                        cursor.nextOffset(),
                                        true,
                                        DamagedRange.Cause.OUTVOTED),
                                segment);
            }
        }
    }
}
