package io.chronik.sql.copies.disk;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// For each partition of a topic, the offset below which missing local files are not written. Thread-safe.
///
/// They are saved so that a restart does not copy evicted records again: a line with the cache's limit, and then
/// `PARTITION OFFSET` lines. Any offset is safe, so the file has neither a checksum nor an fsync. Offsets that were
/// raised for lack of disk space are saved with the limit 0, so a restart forgets them.
public final class CacheStarts {
    static final String FILE = "cache-starts";

    private final Path path;
    private final long limitBytes;
    private final Map<Integer, Long> starts = new ConcurrentHashMap<>();
    private boolean hasChanged;
    private boolean lackedRoom;

    /// Ignores the offsets that were saved under a lower limit.
    public CacheStarts(Path topicDirectory, long limitBytes) {
        path = topicDirectory.resolve(FILE);
        this.limitBytes = limitBytes;
        try {
            List<String> lines = Files.readAllLines(path);
            hasChanged = true;
            if (lines.isEmpty() || Long.parseLong(lines.getFirst()) < limitBytes) return;
            for (String line : lines.subList(1, lines.size())) {
                String[] fields = line.split(" ", -1);
                if (fields.length == 2) starts.put(Integer.parseInt(fields[0]), Long.parseLong(fields[1]));
            }
        } catch (IOException | NumberFormatException missingOrDamaged) {
            starts.clear();
        }
    }

    public long of(int partition) {
        return starts.getOrDefault(partition, 0L);
    }

    public synchronized void raise(int partition, long offset) {
        if (offset <= of(partition)) return;
        starts.put(partition, offset);
        hasChanged = true;
    }

    /// Like [#raise], until [#onRoom].
    public synchronized void raiseForRoom(int partition, long offset) {
        lackedRoom |= offset > of(partition);
        raise(partition, offset);
    }

    /// The disk has room for the cache again.
    public synchronized void onRoom() {
        if (lackedRoom) forgetAll();
    }

    public synchronized void forget(int partition) {
        hasChanged |= starts.remove(partition) != null;
    }

    public synchronized void forgetAll() {
        lackedRoom = false;
        starts.keySet().forEach(this::forget);
    }

    public synchronized void saveIfChanged() throws IOException {
        if (!hasChanged) return;
        StringBuilder text = new StringBuilder((lackedRoom ? 0 : limitBytes) + "\n");
        starts.forEach((partition, offset) -> text.append(partition + " " + offset + "\n"));
        Files.writeString(path, text);
        hasChanged = false;
    }
}
