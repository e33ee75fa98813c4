package io.chronik.log.sync;

import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.CheckpointFile;
import io.chronik.log.disk.Disk;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/// What a damaged commit journal knew to be durable in one log. Without it, recovery would take the hole that a
/// missing journal record leaves for a write that was never acknowledged. It is a file in the log's directory,
/// because the journal is reset before the log is opened. A truncation deletes it.
///
/// @param ends a log that reaches a key was durable up to its value. The key is 0 for an intact journal record.
///     For a damaged one it is the first offset, so that its word counts only where it continues the log.
public record JournalGap(NavigableMap<Long, Long> ends) {
    public static final String FILE = "journal-gap";
    public static final JournalGap NONE = new JournalGap(Collections.emptyNavigableMap());

    public static JournalGap read(Disk disk, Path directory) throws IOException {
        NavigableMap<Long, Long> ends = new TreeMap<>();
        for (String line :
                new CheckpointFile(disk, directory.resolve(FILE)).read().orElse(List.of())) {
            String[] words = line.split(" ", -1);
            ends.put(Long.parseLong(words[0]), Long.parseLong(words[1]));
        }
        return new JournalGap(ends);
    }

    /// How far a log was durable whose batches end at `endOffset`.
    public long durableEndOffset(long endOffset) {
        long end = endOffset;
        for (var entry : ends.entrySet()) if (entry.getKey() <= end) end = Math.max(end, entry.getValue());
        return end;
    }

    /// Adds the `batches` of one journal record, as far as their headers are consistent.
    void add(ByteBuffer batches, boolean intact) {
        for (int at = 0; BatchHeader.isWhole(batches, at); at += (int) BatchHeader.sizeBytes(batches, at)) {
            long from = BatchHeader.baseOffset(batches, at);
            long to = BatchHeader.lastOffset(batches, at) + 1;
            if (intact) ends.merge(0L, to, Math::max);
            else ends.merge(from, Math.min(to, from + Math.max(1, BatchHeader.recordCount(batches, at))), Math::max);
        }
    }

    /// Durable when it returns.
    void write(Disk disk, Path directory) throws IOException {
        List<String> lines = ends.entrySet().stream()
                .map(entry -> entry.getKey() + " " + entry.getValue())
                .toList();
        new CheckpointFile(disk, directory.resolve(FILE)).write(lines, CheckpointFile.Sync.BEFORE_RENAME);
        disk.syncDirectory(directory);
    }
}
