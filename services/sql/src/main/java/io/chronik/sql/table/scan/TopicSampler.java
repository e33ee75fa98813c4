package io.chronik.sql.table.scan;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ScannedTopic;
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
    private final ScannedTopic topic;
    private final TopicSchemas schemas;
    private final TopicShape shape;
    private final TypedValues json;
    private long bytesRead;
    private long offsetsRead;
    private boolean hasReadAll;

    TopicSampler(LogReads reads, ScannedTopic topic, TopicSchemas schemas, TopicShape shape) {
        this.reads = reads;
        this.topic = topic;
        this.schemas = schemas;
        this.shape = shape;
        json = new TypedValues(schemas, new MemberPositions(List.of()));
    }

    void sample(List<PartitionRange> all) {
        List<PartitionRange> ranges =
                all.stream().filter(range -> !range.isEmpty()).toList();
        long offsets = PartitionRange.count(ranges);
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

    private void readAll(List<PartitionRange> ranges) {
        List<PartitionRange> unread = new ArrayList<>();
        for (PartitionRange whole : ranges) {
            PartitionRange rest = whole;
            long share = MAX_BYTES / ranges.size();
            for (long limit = bytesRead + share; !rest.isEmpty() && bytesRead < limit && bytesRead < 4 * MAX_BYTES; )
                rest = readOnce(rest, limit - bytesRead);
            if (!rest.isEmpty()) unread.add(rest);
        }
        hasReadAll = unread.isEmpty();
        for (PartitionRange rest : unread) {
            if (bytesRead < 4 * MAX_BYTES) readNewest(rest);
        }
    }

    /// Alternates between the newest records of a partition and older ones, which are spread by halving.
    private void probe(List<PartitionRange> ranges, long topicOffsets) {
        for (int round = 0; 2 * round < MAX_PROBES; round++) {
            if (round < ranges.size()) readNewest(ranges.get(round));
            if (bytesRead >= budgetBytes(topicOffsets) && round > 0) return;
            PartitionRange range = ranges.get(ranges.size() - 1 - round % ranges.size());
            double position = Integer.toUnsignedLong(Integer.reverse(round)) / 0x1p32;
            PartitionRange older = range.before(range.end() - NEWEST_OFFSETS)
                    .from(range.start() + (long) (position * (double) (range.end() - range.start())));
            if (!older.isEmpty()) readOnce(older, PROBE_BYTES);
            if (bytesRead >= budgetBytes(topicOffsets)) return;
        }
    }

    private long budgetBytes(long topicOffsets) {
        return Math.clamp((long) (bytesPerOffset() * (double) topicOffsets * SHARE_OF_TOPIC), MIN_BYTES, MAX_BYTES);
    }

    private void readNewest(PartitionRange range) {
        PartitionRange rest = range.from(range.end() - NEWEST_OFFSETS);
        while (!rest.isEmpty()) {
            long before = bytesRead;
            rest = readOnce(rest, PROBE_BYTES);
            if (bytesRead - before > MIN_BYTES) rest = rest.from(rest.end() - 1);
        }
    }

    /// Returns the rest of the range.
    private PartitionRange readOnce(PartitionRange range, long maxBytes) {
        CommittedRecords cursor = read(range, maxBytes);
        offsetsRead += cursor.fetchedOffsets();
        while (cursor.next()) add(cursor);
        return range.from(cursor.nextOffset());
    }

    private CommittedRecords read(PartitionRange range, long maxBytes) {
        CommittedRecords cursor = reads.read(topic, range, maxBytes);
        bytesRead += cursor.sizeBytes();
        return cursor;
    }

    private void add(CommittedRecords cursor) {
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
