package io.chronik.sql.table.scan;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.SourceTopic;
import io.chronik.admin.schema.RecordPart;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.sql.table.columns.TopicShape;
import java.util.List;

/// A topic with fixed ends, whose sample has been read. Thread-safe.
public final class SampledTopic {
    /// How far the search for a field goes, so that a typing error does not read a whole large topic.
    private static final long MAX_SEARCH_BYTES = 256 << 20;

    final LogReads reads;
    final SourceTopic topic;
    final TopicSchemas schemas;
    final TopicKnowledge known;

    private final List<OffsetRange> ranges;

    /// Blocks.
    public SampledTopic(LogReads reads, SourceTopic topic, List<OffsetRange> ranges) {
        this.reads = reads;
        this.topic = topic;
        this.ranges = ranges;
        schemas = new TopicSchemas(reads, topic.name());
        TopicKnowledge earlier = TopicKnowledge.of(topic);
        known = mayUse(earlier.schemaIds()) ? earlier : new TopicKnowledge();
        new TopicSampler(reads, topic, schemas, known).sample(ranges);
        if (mayUseSchemas()) known.keepFor(topic);
    }

    public List<OffsetRange> ranges() {
        return ranges;
    }

    /// Scans and searches add to it.
    public TopicShape shape() {
        return known.shape;
    }

    /// If false, the principal must not see values that were decoded for others.
    public boolean mayUseSchemas() {
        return !schemas.wasDenied();
    }

    /// Looks for a field that the sample missed. Blocks.
    public void search(String field) {
        new TopicSampler(reads, topic, schemas, known).search(ranges, field, MAX_SEARCH_BYTES);
    }

    private boolean mayUse(List<SchemaId> ids) {
        for (SchemaId id : ids) {
            try {
                var _ = schemas.schema(RecordPart.VALUE, id);
            } catch (InvalidPayloadException e) {
                return false;
            }
        }
        return true;
    }
}
