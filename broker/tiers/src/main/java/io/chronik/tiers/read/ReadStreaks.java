package io.chronik.tiers.read;

import io.chronik.base.Cap;
import io.chronik.base.Lane;
import io.chronik.tiers.format.BlockIndex;
import java.util.LinkedHashMap;
import org.apache.kafka.common.TopicIdPartition;

/// Recognizes sequential readers, and decides how far to read ahead of them. A reader is known by the offset at which
/// its last whole block ended. Thread-safe.
final class ReadStreaks {
    private static final Cap MAX_COUNT = Cap.of("tiers.read-streaks", 10_000, 1);

    /// The window is so many times what the reader has read in sequence.
    private static final int GROWTH = 4;

    private record Position(TopicIdPartition partition, long offset) {}

    private record Streak(long bytes, long lastMs) {}

    private final ReadSettings settings;
    private final Lane clock;

    /// Oldest first.
    private final LinkedHashMap<Position, Streak> streaks = new LinkedHashMap<>();

    ReadStreaks(ReadSettings settings, Lane clock) {
        this.settings = settings;
        this.clock = clock;
    }

    /// Returns how many bytes to have ready after `block`. The readers share half of the cache evenly.
    synchronized long onRead(TopicIdPartition partition, BlockIndex.Block block, boolean toItsEnd) {
        long nowMs = clock.nowMs();
        Position start = new Position(partition, block.baseOffset());
        Streak before = toItsEnd ? streaks.remove(start) : streaks.get(start);
        long bytes = before == null ? 0 : before.bytes;
        if (toItsEnd) {
            bytes += block.sizeBytes();
            Position end = new Position(partition, block.endOffset());
            Streak other = streaks.remove(end);
            streaks.put(end, new Streak(other == null ? bytes : Math.max(bytes, other.bytes), nowMs));
        }
        while (MAX_COUNT.isReachedBy(streaks.size() - 1L)
                || (!streaks.isEmpty() && nowMs - streaks.firstEntry().getValue().lastMs > 2 * settings.protectMs()))
            streaks.pollFirstEntry();
        long shareBytes = settings.cacheBytes() / 2 / Math.max(1, streaks.size());
        return Math.min(GROWTH * bytes, Math.min(settings.readAheadBytes(), shareBytes));
    }
}
