package io.chronik.sql.table.scan;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.RecordCursor;
import io.chronik.admin.scan.SourceTopic;
import io.chronik.admin.schema.RecordPart;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaType;
import io.chronik.schemas.wire.SchemaId;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the records from which columns are inferred. The same log always gives the same sample. Not thread-safe.
final class TopicSampler {
    /// A topic with at most this many offsets is read whole, up to [#MAX_BYTES].
    private static final long SMALL_TOPIC_OFFSETS = 5_000;

    private static final long MIN_BYTES = 32 << 10;
    private static final long MAX_BYTES = 1 << 20;
    private static final double SHARE_OF_TOPIC = 0.002;
    private static final int PROBE_BYTES = 8 << 10;
    private static final int MAX_PROBES = 48;
    private static final int NEWEST_OFFSETS = 8;
    private static final int MAX_MATCHES = 200;

    private final LogReads reads;
    private final SourceTopic topic;
    private final TopicSchemas schemas;
    private final TopicKnowledge known;
    private final RecordJson json;
    private long bytesRead;
    private int matches;
    private int nullMatches;
    private int placesBefore;

    TopicSampler(LogReads reads, SourceTopic topic, TopicSchemas schemas, TopicKnowledge known) {
        this.reads = reads;
        this.topic = topic;
        this.schemas = schemas;
        this.known = known;
        json = new RecordJson(schemas, List.of());
    }

    void sample(List<OffsetRange> ranges) {
        List<OffsetRange> fresh = known.unsampled(ranges);
        long offsets = offsetsOf(ranges);
        double freshBytes = known.bytesPerOffset() * (double) offsetsOf(fresh);
        if (offsets <= SMALL_TOPIC_OFFSETS || (freshBytes > 0 && freshBytes <= budgetBytes(offsets))) readAll(fresh);
        else if (!fresh.isEmpty()) probe(fresh, offsets);
        known.markSampled(fresh);
        if (offsets == 0) declareLatestSchema();
    }

    private static long offsetsOf(List<OffsetRange> ranges) {
        return ranges.stream().mapToLong(range -> range.end() - range.start()).sum();
    }

    /// Reads the newest records first, and adds those that may have this field.
    void search(List<OffsetRange> ranges, String field, long maxBytes) {
        Pattern name = Pattern.compile('"' + Pattern.quote(field) + "\"\\s*:\\s*(null)?", Pattern.CASE_INSENSITIVE);
        placesBefore = known.shape.typedPlaces(field);
        Deque<OffsetRange> pending = new ArrayDeque<>(ranges);
        double bytesPerOffset = Math.max(1, known.bytesPerOffset());
        long stepBytes = MIN_BYTES;
        while (!pending.isEmpty() && matches == 0 && bytesRead < maxBytes) {
            OffsetRange range = pending.remove();
            OffsetRange newest = range.from(range.end() - 1 - (long) (stepBytes / bytesPerOffset));
            if (newest.start() > range.start()) pending.add(range.before(newest.start()));
            while (!newest.isEmpty() && matches < MAX_MATCHES && bytesRead < maxBytes) {
                RecordCursor cursor = read(newest, Math.min(MAX_BYTES, stepBytes));
                while (cursor.next()) addIfMatching(cursor, name, field);
                newest = newest.from(cursor.nextOffset());
            }
            stepBytes = Math.min(2 * stepBytes, 8 * MAX_BYTES);
        }
        if (matches == 0 && !known.schemaIds().isEmpty()) declareLatestSchema();
    }

    private void addIfMatching(RecordCursor cursor, Pattern name, String field) {
        if (cursor.valueLength() < 0 || !json.read(cursor)) return;
        declareSchema();
        String text = new String(json.array(), json.start(), json.end() - json.start(), StandardCharsets.UTF_8);
        if (matches >= MAX_MATCHES) return;
        Matcher found = name.matcher(text);
        if (!found.find()) return;
        // Many nulls say no more than a few.
        boolean isNull = found.group(1) != null && !found.find();
        if (isNull && nullMatches++ >= MAX_MATCHES) return;
        add(cursor, field);
        // The name can be null here, or in a place that has no columns, such as a string or a JSON column.
        if (known.shape.typedPlaces(field) > placesBefore) matches++;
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
        return Math.clamp(
                (long) (known.bytesPerOffset() * (double) topicOffsets * SHARE_OF_TOPIC), MIN_BYTES, MAX_BYTES);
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
        known.addSize(cursor.fetchedOffsets(), cursor.sizeBytes());
        while (cursor.next()) add(cursor, "");
        return range.from(cursor.nextOffset());
    }

    private RecordCursor read(OffsetRange range, long maxBytes) {
        RecordCursor cursor = reads.read(topic, range, maxBytes);
        bytesRead += cursor.sizeBytes();
        return cursor;
    }

    private void add(RecordCursor cursor, String requiredField) {
        if (cursor.valueLength() < 0 || !json.readWithSchema(cursor)) return;
        declareSchema();
        TopicSchemas.Decoded decoded = json.decoded();
        // A JSON Schema can leave fields open; the other formats describe all of them.
        if (decoded == null || decoded.schema().type() == SchemaType.JSON)
            known.shape.observe(json.array(), json.start(), json.end(), requiredField);
    }

    private void declareSchema() {
        TopicSchemas.Decoded decoded = json.decoded();
        if (decoded != null) known.declare(decoded.id(), decoded.messagePath(), decoded.schema());
    }

    private void declareLatestSchema() {
        Optional<SchemaId> id = schemas.latestId(RecordPart.VALUE);
        try {
            if (id.isPresent()) known.declare(id.get(), List.of(), schemas.schema(RecordPart.VALUE, id.get()));
        } catch (InvalidPayloadException _) {
            // Records that use this schema are counted as undecodable.
        }
    }
}
