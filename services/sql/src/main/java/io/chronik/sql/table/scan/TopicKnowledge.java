package io.chronik.sql.table.scan;

import io.chronik.admin.scan.OffsetRange;
import io.chronik.admin.scan.SourceTopic;
import io.chronik.schemas.ParsedSchema;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.sql.table.columns.TopicShape;
import java.lang.ref.SoftReference;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;

/// What earlier queries of this process have learned about a topic, so that later ones sample only newer records.
/// Thread-safe.
final class TopicKnowledge {
    private static final int MAX_TOPICS = 128;

    /// A topic can have some megabytes of fields, and the heap is small.
    private static final SequencedMap<Uuid, SoftReference<TopicKnowledge>> RECENT = new LinkedHashMap<>();

    private record Message(SchemaId id, List<Integer> path) {}

    final TopicShape shape = new TopicShape();

    private final Set<Message> declared = ConcurrentHashMap.newKeySet();
    private final Map<Integer, Long> sampledEnds = new HashMap<>();
    private long sampledBytes;
    private long sampledOffsets;

    static TopicKnowledge of(SourceTopic topic) {
        synchronized (RECENT) {
            SoftReference<TopicKnowledge> reference = RECENT.get(topic.id());
            TopicKnowledge known = reference == null ? null : reference.get();
            return known != null ? known : new TopicKnowledge();
        }
    }

    void keepFor(SourceTopic topic) {
        synchronized (RECENT) {
            RECENT.putLast(topic.id(), new SoftReference<>(this));
            if (RECENT.size() > MAX_TOPICS) RECENT.pollFirstEntry();
        }
    }

    void declare(SchemaId id, List<Integer> messagePath, ParsedSchema schema) {
        Message message = new Message(id, messagePath);
        try {
            if (!declared.contains(message) && declared.add(message))
                shape.declare(schema.typedReader(messagePath, List.of()).dataType());
        } catch (io.chronik.schemas.InvalidPayloadException e) {
            throw new IllegalStateException(e);
        }
    }

    List<SchemaId> schemaIds() {
        return declared.stream().map(Message::id).distinct().toList();
    }

    /// The parts of the ranges that are newer than the last sample, without empty ones.
    synchronized List<OffsetRange> unsampled(List<OffsetRange> ranges) {
        return ranges.stream()
                .map(range -> range.from(sampledEnds.getOrDefault(range.partition(), 0L)))
                .filter(range -> !range.isEmpty())
                .toList();
    }

    synchronized void markSampled(List<OffsetRange> ranges) {
        ranges.forEach(range -> sampledEnds.put(range.partition(), range.end()));
    }

    synchronized void addSize(long offsets, long bytes) {
        sampledOffsets += offsets;
        sampledBytes += bytes;
    }

    /// An estimate, and 0 before the first sample.
    synchronized double bytesPerOffset() {
        return (double) sampledBytes / Math.max(1, sampledOffsets);
    }
}
