package io.chronik.queues.partition.stored;

import io.chronik.queues.partition.ranges.OffsetRange;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// The unfinished records that Kafka's ranges call finished (`docs/design/queues.md`). One type serves as the
/// whole state and as an update of it.
///
/// @param sequence of the write; an update is ignored unless it is newer than the state
/// @param deadLetterCount how many records have been copied to the dead-letter topic
/// @param schedules an update replaces all of them
/// @param cleared only in an update: the offsets whose listed ranges it replaces, ascending
/// @param listed ascending and disjoint
/// @param backlogs by ascending key hash; an update replaces those of its keys
public record StateExtension(
        long sequence,
        long deadLetterCount,
        List<StoredSchedule> schedules,
        List<OffsetRange> cleared,
        List<ListedRange> listed,
        List<StoredBacklog> backlogs) {
    public static final StateExtension NONE = new StateExtension(0, 0, List.of(), List.of(), List.of(), List.of());

    public StateExtension {
        schedules = List.copyOf(schedules);
        cleared = List.copyOf(cleared);
        listed = List.copyOf(listed);
        backlogs = List.copyOf(backlogs);
    }

    /// @throws IllegalArgumentException if the bytes are malformed, or of a later version
    public static StateExtension decode(byte[] bytes) {
        return ExtensionCodec.decode(ByteBuffer.wrap(bytes));
    }

    public byte[] encode() {
        return ExtensionCodec.encode(this);
    }

    public boolean isNone() {
        return sequence == 0;
    }

    /// An estimate.
    public long heapBytes() {
        long regions = 0;
        for (StoredSchedule schedule : schedules)
            regions += 4 + schedule.regions().size();
        return 56 * (regions + cleared.size() + listed.size() + backlogs.size());
    }

    /// The whole state without the offsets from `endOffset` on. Counts may then be too high, until the log is read.
    public StateExtension before(long endOffset) {
        return new StateExtension(
                sequence,
                deadLetterCount,
                schedules.stream()
                        .map(schedule -> schedule.before(endOffset))
                        .filter(schedule -> !schedule.regions().isEmpty())
                        .toList(),
                List.of(),
                listed.stream()
                        .filter(range -> range.firstOffset() < endOffset)
                        .map(range -> range.slice(range.firstOffset(), Math.min(range.lastOffset(), endOffset - 1)))
                        .toList(),
                backlogs.stream()
                        .filter(backlog -> backlog.firstOffset() < endOffset)
                        .map(backlog -> backlog.before(endOffset))
                        .toList());
    }

    /// The state after `update`.
    public StateExtension merge(StateExtension update) {
        if (update.sequence <= sequence) return this;
        return new StateExtension(
                update.sequence,
                update.deadLetterCount,
                update.schedules,
                List.of(),
                listedAfter(update),
                backlogsAfter(update));
    }

    private List<ListedRange> listedAfter(StateExtension update) {
        if (update.cleared.isEmpty() && update.listed.isEmpty()) return listed;
        List<ListedRange> merged = new ArrayList<>(listed.size() + update.listed.size());
        List<OffsetRange> holes = update.cleared;
        int next = 0;
        for (ListedRange range : listed) {
            while (next < holes.size() && holes.get(next).lastOffset() < range.firstOffset()) next++;
            long from = range.firstOffset();
            for (int i = next; i < holes.size() && holes.get(i).firstOffset() <= range.lastOffset(); i++) {
                OffsetRange hole = holes.get(i);
                if (hole.firstOffset() > from) merged.add(range.slice(from, hole.firstOffset() - 1));
                from = hole.lastOffset() + 1;
            }
            if (from == range.firstOffset()) merged.add(range);
            else if (from <= range.lastOffset()) merged.add(range.slice(from, range.lastOffset()));
        }
        merged.addAll(update.listed);
        merged.sort(Comparator.comparingLong(ListedRange::firstOffset));
        return merged;
    }

    private List<StoredBacklog> backlogsAfter(StateExtension update) {
        if (update.backlogs.isEmpty()) return backlogs;
        List<StoredBacklog> merged = new ArrayList<>(backlogs.size() + update.backlogs.size());
        int next = 0;
        for (StoredBacklog changed : update.backlogs) {
            for (; next < backlogs.size() && backlogs.get(next).keyHash() <= changed.keyHash(); next++) {
                if (backlogs.get(next).keyHash() != changed.keyHash()) merged.add(backlogs.get(next));
            }
            if (changed.count() > 0) merged.add(changed);
        }
        merged.addAll(backlogs.subList(next, backlogs.size()));
        return merged;
    }
}
