package io.chronik.simulator.oracle;

import io.chronik.log.SimulatedDisk;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The part of a replica that would certainly survive a power loss. It is read from the bytes of the segment files,
/// never from the log's in-memory state.
final class DurableLog {
    /// Parsed once for as long as the disk gives the same array.
    private static final class Segment {
        final byte[] bytes;
        final List<Batch> batches = new ArrayList<>();

        Segment(byte[] bytes, boolean mayBeDamaged) {
            this.bytes = bytes;
            // Damage below the log start offset is not repaired.
            int at = Batch.parse(bytes, 0, 0, batches);
            while (mayBeDamaged && at < bytes.length) at = Math.max(at + 1, Batch.parse(bytes, at, 0, batches));
        }
    }

    private final SimulatedDisk disk;
    private final Path directory;
    private final boolean mayBeDamaged;
    private final Map<Path, Segment> segments = new TreeMap<>();
    private final NavigableMap<Long, Path> names = new TreeMap<>();
    private long namesVersion = -1;

    DurableLog(SimulatedDisk disk, Path directory, boolean mayBeDamaged) {
        this.mayBeDamaged = mayBeDamaged;
        this.disk = disk;
        this.directory = directory;
    }

    @SuppressWarnings("ReferenceEquality") // Another disk is another object.
    boolean isAt(SimulatedDisk askedDisk, Path askedDirectory) {
        return disk == askedDisk && directory.equals(askedDirectory);
    }

    boolean holds(Batch batch) {
        return batch.equals(at(batch.baseOffset()));
    }

    /// The batch that begins at `baseOffset`, or null.
    @Nullable
    Batch at(long baseOffset) {
        var holder = names().floorEntry(baseOffset);
        if (holder == null) return null;
        List<Batch> batches = batches(holder.getValue());
        // A flipped base offset below the log start leaves them unsorted.
        if (mayBeDamaged)
            return batches.reversed().stream()
                    .filter(batch -> batch.baseOffset() == baseOffset)
                    .findFirst()
                    .orElse(null);
        int low = 0;
        int high = batches.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long base = batches.get(middle).baseOffset();
            if (base == baseOffset) return batches.get(middle);
            if (base < baseOffset) low = middle + 1;
            else high = middle - 1;
        }
        return null;
    }

    @Override
    public String toString() {
        StringBuilder all = new StringBuilder(directory + ": ");
        names().forEach((base, path) -> all.append(base)
                .append(" (")
                .append(disk.durable(path).length)
                .append(" bytes, ")
                .append(batches(path).size())
                .append(" batches) "));
        return all.toString();
    }

    private NavigableMap<Long, Path> names() {
        if (namesVersion == disk.durableSegmentsVersion()) return names;
        namesVersion = disk.durableSegmentsVersion();
        names.clear();
        for (String name : disk.durableNames(directory)) {
            if (name.endsWith(".log")) names.put(Long.parseLong(name.substring(0, 20)), directory.resolve(name));
        }
        return names;
    }

    @SuppressWarnings("ReferenceEquality") // An array that is the same has not changed.
    private List<Batch> batches(Path path) {
        byte[] bytes = disk.durable(path);
        Segment known = segments.get(path);
        if (known != null && known.bytes == bytes) return known.batches;
        Segment parsed = new Segment(bytes, mayBeDamaged);
        segments.put(path, parsed);
        return parsed.batches;
    }
}
