package io.chronik.sql.table.scan;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.RecordCursor;
import io.chronik.admin.scan.SourceTopic;
import io.chronik.admin.schema.RecordPart;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.sql.table.columns.TopicShape;
import io.chronik.sql.table.json.MemberPositions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads the records from which a query takes its first columns. The same log always gives the same sample. Not
/// thread-safe.
final class TopicSampler {
    /// A topic with at most this many offsets is read whole, up to [#MAX_BYTES].
    private static final long SMALL_TOPIC_OFFSETS = 5_000;

    private static final long MIN_BYTES = 32 << 10;
    private static final long MAX_BYTES = 1 << 20;
    private static final double SHARE_OF_TOPIC = 0.002;
    private static final int PROBE_BYTES = 8 << 10;
    private static final int MAX_PROBES = 48;
    private static final int NEWEST_OFFSETS = 8;

    private final LogReads reads;
    private final SourceTopic topic;
    private final TopicSchemas schemas;
    private final TopicShape shape;
    private final RecordJson json;
    private long bytesRead;
    private long offsetsRead;
    private boolean hasReadAll;

    TopicSampler(LogReads reads, SourceTopic topic, TopicSchemas schemas, TopicShape shape) {
        this.reads = reads;
        this.topic = topic;
        this.schemas = schemas;
        this.shape = shape;
        json = new RecordJson(schemas, new MemberPositions(List.of()));
    }

    void sample(List<OffsetRange> all) {
        List<OffsetRange> ranges =
                all.stream().filter(range -> !range.isEmpty()).toList();
        long offsets = OffsetRange.count(ranges);
        if (offsets <= SMALL_TOPIC_OFFSETS) readAll(ranges);
        else probe(ranges, offsets);
        if (offsets == 0) declareLatestSchema();
    }

    double bytesPerOffset() {
        return (double) bytesRead / Math.max(1, offsetsRead);
    }

    boolean hasReadAll() {
        return hasReadAll;
    }

    private void readAll(List<OffsetRange> ranges) {
        List<OffsetRange> unread = new ArrayList<>();
        for (OffsetRange whole : ranges) {
            OffsetRange rest = whole;
            long share = MAX_BYTES / ranges.size();
            for (long limit = bytesRead + share; !rest.isEmpty() && bytesRead < limit && bytesRead < 4 * MAX_BYTES; )
                rest = readOnce(rest, limit - bytesRead);
            if (!rest.isEmpty()) unread.add(rest);
        }
        hasReadAll = unread.isEmpty();
        for (OffsetRange rest : unread) {
            if (bytesRead < 4 * MAX_BYTES) readNewest(rest);
        }
    }

    /// Alternates between the newest records of a partition and older ones, which are spread by halving.
    private void probe(List<OffsetRange> ranges, long topicOffsets) {
        for (int round = 0; 2 * round < MAX_PROBES; round++) {
            if (round < ranges.size()) readNewest(ranges.get(round));
            if (bytesRead >= budgetBytes(topicOffsets) && round > 0) return;
            OffsetRange range = ranges.get(ranges.size() - 1 - round % ranges.size());
            double position = Integer.toUnsignedLong(Integer.reverse(round)) / 0x1p32;
            OffsetRange older = range.before(range.end() - NEWEST_OFFSETS)
                    .from(range.start() + (long) (position * (double) (range.end() - range.start())));
            if (!older.isEmpty()) readOnce(older, PROBE_BYTES);
            if (bytesRead >= budgetBytes(topicOffsets)) return;
        }
    }

    private long budgetBytes(long topicOffsets) {
        return Math.clamp((long) (bytesPerOffset() * (double) topicOffsets * SHARE_OF_TOPIC), MIN_BYTES, MAX_BYTES);
    }

    private void readNewest(OffsetRange range) {
        OffsetRange rest = range.from(range.end() - NEWEST_OFFSETS);
        while (!rest.isEmpty()) {
            long before = bytesRead;
            rest = readOnce(rest, PROBE_BYTES);
            if (bytesRead - before > MIN_BYTES) rest = rest.from(rest.end() - 1);
        }
    }

    /// Returns the rest of the range.
    private OffsetRange readOnce(OffsetRange range, long maxBytes) {
        RecordCursor cursor = read(range, maxBytes);
        offsetsRead += cursor.fetchedOffsets();
        while (cursor.next()) add(cursor);
        return range.from(cursor.nextOffset());
    }

    private RecordCursor read(OffsetRange range, long maxBytes) {
        RecordCursor cursor = reads.read(topic, range, maxBytes);
        bytesRead += cursor.sizeBytes();
        return cursor;
    }

    private void add(RecordCursor cursor) {
        if (cursor.valueLength() >= 0 && json.readWithSchema(cursor))
            shape.addInOrder(json.schema(), json.array(), json.start(), json.end());
    }

    void declareLatestSchema() {
        Optional<SchemaId> id = schemas.latestId(RecordPart.VALUE);
        try {
            if (id.isPresent())
                shape.declare(schemas.reader(id.get(), List.of()).schema());
        } catch (InvalidPayloadException _) {
            // Records that use this schema are counted as undecodable.
        }
    }
}
