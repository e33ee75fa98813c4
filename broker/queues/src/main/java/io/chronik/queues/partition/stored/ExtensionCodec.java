package io.chronik.queues.partition.stored;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.queues.partition.ranges.OffsetRange;
import io.chronik.queues.partition.scan.DueForms;
import io.chronik.queues.partition.stored.StoredSchedule.Region;
import java.io.ByteArrayOutputStream;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The bytes of a [StateExtension]. Every number is an unsigned varlong, and a list starts with its length.
///
///     version | sequence | deadLetterCount | schedule* | cleared* | listed* | backlog*
///     schedule: headerLength | header | maxDelayMs | flags (1 includesKeyed, 2 open, 4 * forms)
///               | cursorDueMs | cursorOffset | (range | count | earliestDueMs)*
///     cleared:  nextRange
///     listed:   nextRange | deliveryCount | notBeforeMs | flags (1 archiving, 2 has a key) | keyHash, if any
///     backlog:  range | keyHash | count
///     range:    firstOffset | lastOffset - firstOffset
///     nextRange: a range whose first offset counts from the last offset of the one before it in its list, or from 0
final class ExtensionCodec {
    private static final int VERSION = 0;
    private static final int WITH_KEYS = 1;
    private static final List<DueForms> FORMS = List.of(DueForms.STRICT, DueForms.COMMON, DueForms.COMMON_AND_SECONDS);

    private ExtensionCodec() {}

    static byte[] encode(StateExtension extension) {
        Writer out = new Writer();
        out.number(extension.listed().stream().anyMatch(range -> range.keyHash() != 0) ? WITH_KEYS : VERSION);
        out.number(extension.sequence());
        out.number(extension.deadLetterCount());
        out.list(extension.schedules(), out::schedule);
        out.list(extension.cleared(), range -> out.nextRange(range.firstOffset(), range.lastOffset()));
        out.list(extension.listed(), out::listed);
        out.list(extension.backlogs(), out::backlog);
        return out.bytes.toByteArray();
    }

    static StateExtension decode(ByteBuffer bytes) {
        Reader in = new Reader(bytes);
        try {
            long version = in.number();
            check(version == VERSION || version == WITH_KEYS, "version " + version + " was written by a later release");
            StateExtension extension = new StateExtension(
                    in.number(),
                    in.number(),
                    in.list(in::schedule),
                    in.list(in::nextRange),
                    in.list(in::listed),
                    in.list(in::backlog));
            check(!bytes.hasRemaining(), "bytes after its end");
            return extension;
        } catch (BufferUnderflowException e) {
            throw new IllegalArgumentException("cannot read the share state extension: it is truncated", e);
        }
    }

    private static void check(boolean holds, String problem) {
        if (!holds) throw new IllegalArgumentException("cannot read the share state extension: " + problem);
    }

    private static final class Writer {
        private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        private long previousOffset;

        void schedule(StoredSchedule schedule) {
            byte[] header = schedule.rule().header().getBytes(UTF_8);
            number(header.length);
            bytes.writeBytes(header);
            number(schedule.rule().maxDelayMs());
            number((schedule.rule().includesKeyed() ? 1 : 0)
                    | (schedule.open() ? 2 : 0)
                    | FORMS.indexOf(schedule.rule().forms()) << 2);
            number(schedule.cursorDueMs());
            number(schedule.cursorOffset());
            list(schedule.regions(), this::region);
        }

        void region(Region region) {
            range(region.firstOffset(), region.lastOffset());
            number(region.count());
            number(region.earliestDueMs());
        }

        void listed(ListedRange listed) {
            nextRange(listed.firstOffset(), listed.lastOffset());
            number(listed.deliveryCount());
            number(listed.notBeforeMs());
            number((listed.archiving() ? 1 : 0) | (listed.keyHash() != 0 ? 2 : 0));
            if (listed.keyHash() != 0) number(listed.keyHash());
        }

        void backlog(StoredBacklog backlog) {
            range(backlog.firstOffset(), backlog.lastOffset());
            number(backlog.keyHash());
            number(backlog.count());
        }

        void range(long firstOffset, long lastOffset) {
            number(firstOffset);
            number(lastOffset - firstOffset);
        }

        void nextRange(long firstOffset, long lastOffset) {
            range(firstOffset - previousOffset, lastOffset - previousOffset);
            previousOffset = lastOffset;
        }

        <T> void list(List<T> items, Consumer<T> item) {
            previousOffset = 0;
            number(items.size());
            items.forEach(item);
        }

        void number(long value) {
            long rest = value;
            for (; (rest & ~0x7fL) != 0; rest >>>= 7) bytes.write((int) (rest & 0x7f) | 0x80);
            bytes.write((int) rest);
        }
    }

    private static final class Reader {
        private final ByteBuffer bytes;
        private long previousOffset;

        Reader(ByteBuffer bytes) {
            this.bytes = bytes;
        }

        StoredSchedule schedule() {
            byte[] header = new byte[length()];
            bytes.get(header);
            long maxDelayMs = number();
            long flags = number();
            check(flags >>> 2 < FORMS.size(), "a schedule was written by a later release");
            DelayRule rule = new DelayRule(
                    new String(header, UTF_8), maxDelayMs, FORMS.get((int) (flags >>> 2)), (flags & 1) != 0);
            return new StoredSchedule(rule, (flags & 2) != 0, number(), number(), list(this::region));
        }

        Region region() {
            OffsetRange range = range();
            return new Region(range.firstOffset(), range.lastOffset(), number(), number());
        }

        ListedRange listed() {
            OffsetRange range = nextRange();
            long deliveryCount = number();
            check(deliveryCount >= 0 && deliveryCount <= Short.MAX_VALUE, "a delivery count is out of range");
            long notBeforeMs = number();
            long flags = number();
            long keyHash = (flags & 2) != 0 ? number() : 0;
            return new ListedRange(
                    range.firstOffset(),
                    range.lastOffset(),
                    (int) deliveryCount,
                    notBeforeMs,
                    (flags & 1) != 0,
                    keyHash);
        }

        StoredBacklog backlog() {
            OffsetRange range = range();
            return new StoredBacklog(number(), range.firstOffset(), range.lastOffset(), number());
        }

        OffsetRange range() {
            long firstOffset = number();
            return new OffsetRange(firstOffset, firstOffset + number());
        }

        OffsetRange nextRange() {
            OffsetRange relative = range();
            var range =
                    new OffsetRange(previousOffset + relative.firstOffset(), previousOffset + relative.lastOffset());
            previousOffset = range.lastOffset();
            return range;
        }

        <T> List<T> list(Supplier<T> item) {
            previousOffset = 0;
            List<T> items = new ArrayList<>();
            for (int left = length(); left > 0; left--) items.add(item.get());
            return items;
        }

        int length() {
            long length = number();
            check(length >= 0 && length <= bytes.remaining(), "it is truncated");
            return (int) length;
        }

        long number() {
            long value = 0;
            byte next;
            int shift = 0;
            do {
                check(shift < Long.SIZE, "a number is too long");
                next = bytes.get();
                value |= (long) (next & 0x7f) << shift;
                shift += 7;
            } while (next < 0);
            return value;
        }
    }
}
