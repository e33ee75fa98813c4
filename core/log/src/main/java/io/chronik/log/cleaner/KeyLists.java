package io.chronik.log.cleaner;

import io.chronik.base.Cap;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.disk.Disk.DiskFile;
import io.chronik.log.file.PartitionDirectory;
import io.chronik.log.segment.LogFiles;
import io.chronik.log.segment.Segment;
import io.chronik.log.space.Writer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The key hashes of a log's compacted segments, so that a compaction need not read a segment in which it would change
/// nothing. Only a segment without tombstones and transactions has a list, since only new keys can change it.
///
/// The hashes have this process's secret seed. So the files are temporary, and their checksums are only in memory. A
/// list that is missing or wrong costs one read of its segment. Thread-safe.
public final class KeyLists {
    private static final Logger LOG = LoggerFactory.getLogger(KeyLists.class);

    /// Smaller records are read faster than their list would be worth its space.
    private static final Cap MIN_RECORD_BYTES = Cap.of("log.listed-record-bytes", 16 * Long.BYTES, 1);

    private static final Cap MIN_SEGMENT_BYTES = Cap.of("log.listed-segment-bytes", 256 << 10, 1);
    private static final Cap BUFFER_KEYS = Cap.of("log.key-list-buffer", 8 << 10, 1);

    private final LogFiles files;
    private final Map<Long, Listed> byBaseOffset = new ConcurrentHashMap<>();

    record Listed(Segment.Metadata segment, long keyCount, long crc) {}

    public KeyLists(LogFiles files) {
        this.files = files;
    }

    /// Keeps the lists of `segments` only.
    public void retain(List<Segment> segments) {
        if (byBaseOffset.isEmpty()) return;
        Set<Long> bases = segments.stream().map(Segment::baseOffset).collect(Collectors.toSet());
        byBaseOffset.keySet().retainAll(bases);
    }

    /// Call it once the list's segment is in the log.
    void add(Listed list) {
        byBaseOffset.put(list.segment.baseOffset(), list);
    }

    boolean has(Segment segment) {
        return of(segment) != null;
    }

    private @Nullable Listed of(Segment segment) {
        Listed list = byBaseOffset.get(segment.baseOffset());
        return list != null && list.segment.equals(segment.metadata()) ? list : null;
    }

    /// Whether `segment` is known to have none of `keys`.
    boolean lacksAll(Segment segment, KeyOffsets keys) {
        Listed list = of(segment);
        if (list == null) return false;
        ByteBuffer buffer = ByteBuffer.allocate(BUFFER_KEYS.limit(list.keyCount) * Long.BYTES);
        CRC32C crc = new CRC32C();
        try (DiskFile file = files.disk().open(path(segment.baseOffset()), false)) {
            for (long at = 0; at < list.keyCount * Long.BYTES; at += buffer.limit()) {
                file.readFully(buffer.clear(), at, (int) Math.min(buffer.capacity(), list.keyCount * Long.BYTES - at));
                crc.update(buffer.flip());
                for (buffer.rewind(); buffer.hasRemaining(); ) if (keys.mayHave(buffer.getLong())) return false;
            }
        } catch (IOException e) {
            LOG.atDebug().setCause(e).log("could not read a key list; reading its segment instead");
            return false;
        }
        return crc.getValue() == list.crc;
    }

    private Path path(long baseOffset) {
        return files.directory().file(baseOffset, PartitionDirectory.KEYS_SUFFIX);
    }

    /// Begins the list of the segment that `group` becomes, and drops those of its sources.
    Draft draft(List<Segment> group) throws IOException {
        long sizeBytes = 0;
        for (Segment source : group) {
            byBaseOffset.remove(source.baseOffset());
            files.disk().delete(path(source.baseOffset()));
            sizeBytes += source.sizeBytes();
        }
        long maxKeys = sizeBytes / MIN_RECORD_BYTES.value();
        boolean isWorthwhile = MIN_SEGMENT_BYTES.isReachedBy(sizeBytes)
                && files.space().roomBytes(Writer.CACHE) >= maxKeys * Long.BYTES;
        return new Draft(path(group.getFirst().baseOffset()), isWorthwhile);
    }

    /// A list that is being written. It gives up silently, because nothing depends on it. Not thread-safe.
    final class Draft implements AutoCloseable {
        private final Path path;
        private final CRC32C crc = new CRC32C();
        private final ByteBuffer buffer;
        private @Nullable DiskFile file;
        private boolean isWanted;
        private long writtenKeys;
        private long seenBytes;

        private Draft(Path path, boolean isWanted) {
            this.path = path;
            this.isWanted = isWanted;
            this.buffer = ByteBuffer.allocate(isWanted ? BUFFER_KEYS.value() * Long.BYTES : 0);
        }

        /// Call it before the keys of each batch of the sources.
        void onBatch(ByteBuffer batch) {
            seenBytes += batch.remaining();
            if (BatchHeader.isControl(batch, 0) || BatchHeader.isTransactional(batch, 0)) giveUp();
        }

        void onKept(long keyHash, boolean hasValue) {
            if (!hasValue) giveUp();
            if (isWanted && !buffer.hasRemaining()) flush();
            if (isWanted) buffer.putLong(keyHash);
        }

        void giveUp() {
            isWanted = false;
        }

        private void flush() {
            int count = buffer.flip().remaining() / Long.BYTES;
            if ((writtenKeys + count) * MIN_RECORD_BYTES.value() > seenBytes) {
                giveUp();
                return;
            }
            try {
                if (file == null) file = files.disk().open(path, true);
                crc.update(buffer.duplicate());
                file.write(buffer, writtenKeys * Long.BYTES);
                writtenKeys += count;
                buffer.clear();
            } catch (IOException e) {
                LOG.atDebug().setCause(e).log("could not write a key list");
                giveUp();
            }
        }

        Optional<Listed> finish(Segment.Metadata output) {
            if (isWanted) flush();
            return isWanted ? Optional.of(new Listed(output, writtenKeys, crc.getValue())) : Optional.empty();
        }

        @Override
        public void close() throws IOException {
            if (file == null) return;
            file.close();
            if (!isWanted) files.disk().delete(path);
        }
    }
}
