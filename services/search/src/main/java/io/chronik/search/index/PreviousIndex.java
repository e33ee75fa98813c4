package io.chronik.search.index;

import io.chronik.admin.scan.CommittedRecords;
import io.chronik.admin.scan.PartitionRange;
import io.chronik.admin.scan.ReadMemory;
import io.chronik.admin.scan.ScannedTopic;
import io.chronik.admin.scan.TopicSource;
import io.chronik.admin.schema.LaterVersions;
import io.chronik.admin.schema.RecordDecoder;
import io.chronik.admin.schema.SchemaLookup;
import io.chronik.admin.schema.SchemaLookups;
import io.chronik.api.history.Fate;
import io.chronik.api.history.LogFacts;
import io.chronik.api.history.LogPosition;
import io.chronik.base.Cap;
import io.chronik.protocol.Failure;
import io.chronik.search.mapping.Analyzers;
import io.chronik.search.mapping.IndexView;
import io.chronik.search.mapping.LastRecordOfKey;
import io.chronik.search.mapping.RecordMapper;
import io.chronik.search.mapping.RecordText;
import io.chronik.search.mapping.WithoutMarkers;
import io.chronik.search.protocol.IndexSpec;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.KafkaException;
import org.apache.lucene.analysis.Analyzer;
import org.apache.lucene.index.DirectoryReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The index that a rebuild replaces. Its files have been deleted, and stay readable until this is closed. The new
/// index takes embeddings from it, and it serves searches unless it has data that has been erased since. Thread-safe.
final class PreviousIndex implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(PreviousIndex.class);
    private static final int READ_BYTES = 1 << 20;

    /// One review reads a partition at most this often. Beyond that, a search uses the new index.
    private static final Cap MAX_READS = Cap.of("search.review.reads", 4, 1);

    private final KnownEmbeddings embeddings = new KnownEmbeddings();

    /// Keyed by partition: the offset below which no record replaces or deletes one of the index.
    private final Map<Integer, Long> harmlessEnds = new HashMap<>();

    private @Nullable Served served;

    private record Served(
            DirectoryReader reader, CheckedDirectory directory, Checkpoint checkpoint, Analyzer analyzer) {}

    private enum Verdict {
        SERVES,
        UNKNOWN,
        HAS_ERASED_DATA
    }

    /// Keeps `reader` open as far as it is of use to an index of `spec` and `model`.
    synchronized void adopt(
            DirectoryReader reader, CheckedDirectory directory, Checkpoint old, IndexSpec spec, String model)
            throws IOException {
        embeddings.adopt(reader, old, spec, model);
        boolean isOfOtherModel = !model.isEmpty() && !model.equals(old.model());
        if (old.positions().isEmpty() || isOfOtherModel || !keepsAllData(old.spec(), spec)) return;
        if (old.positions().stream().anyMatch(Checkpoint.Position::needsSweep)) return;
        reader.incRef();
        served = new Served(
                new WithoutMarkers(reader),
                directory,
                old,
                Analyzers.named(old.spec().analyzer()));
    }

    /// Whether the new settings leave out nothing that the old ones have indexed.
    private static boolean keepsAllData(IndexSpec old, IndexSpec spec) {
        List<String> oldFields = old.fields().isEmpty() ? List.of("*") : old.fields();
        boolean keepsVectors = old.vectors().isEmpty()
                || spec.vectors()
                        .filter(now -> now.field().equals(old.vectors().get().field())
                                && now.embeddedFields()
                                        .containsAll(old.vectors().get().embeddedFields()))
                        .isPresent();
        return old.topic().equals(spec.topic())
                && (old.isCompacted() || !spec.isCompacted())
                && keepsVectors
                && oldFields.stream().allMatch(field -> RecordMapper.isSelected(spec.fields(), field));
    }

    /// Use it on the indexer's thread only.
    KnownEmbeddings embeddings() {
        return embeddings;
    }

    /// Empty unless the index is known to have no erased data, and is ahead of the new one. Blocks.
    synchronized Optional<IndexView> view(IndexAssignment assignment, List<LogPosition> newEnds) throws IOException {
        if (served == null || sum(newEnds) >= sum(served.checkpoint().ends())) return Optional.empty();
        Checkpoint old = served.checkpoint();
        if (!review(assignment, true) || served == null) return Optional.empty();
        var schemas = new IndexSchemas(old.spec(), old.schemas().orElse(IndexSchemas.Stored.NONE));
        served.reader().incRef();
        return Optional.of(new LuceneView(
                schemas.namedFields(),
                served.reader(),
                served.directory(),
                old.mapping(),
                served.analyzer(),
                schemas.namedFields().vectors(old.dimensions()),
                assignment.embeddings(),
                false,
                List.of("The index is being rebuilt, so this result is from the previous one. That lacks newer records,"
                        + " and reads fields by the earlier settings and schemas."),
                old.ends(),
                schemas::readings,
                List.of(),
                () -> Long.MAX_VALUE));
    }

    private static long sum(List<LogPosition> ends) {
        return ends.stream().mapToLong(LogPosition::offset).sum();
    }

    /// Stops serving if the index has erased data, or the new one needs its disk space. Returns whether it may serve
    /// now.
    synchronized boolean review(IndexAssignment assignment, boolean hasRoom) throws IOException {
        if (served == null) return false;
        Verdict verdict;
        try {
            verdict = judge(served, assignment);
        } catch (Failure | KafkaException _) {
            verdict = Verdict.UNKNOWN;
        }
        if (hasRoom && verdict != Verdict.HAS_ERASED_DATA) return verdict == Verdict.SERVES;
        LOG.info(
                "The previous search index of {} no longer serves, because {}",
                served.checkpoint().spec().topic(),
                hasRoom ? "it has data that was erased" : "the disk is nearly full");
        stopServing();
        return false;
    }

    private Verdict judge(Served index, IndexAssignment assignment) throws IOException {
        IndexSpec spec = index.checkpoint().spec();
        List<Checkpoint.Position> positions = index.checkpoint().positions();
        Optional<ScannedTopic> topic = assignment
                .source()
                .find(spec.topic())
                .filter(found -> found.id().equals(spec.topicId()));
        if (topic.isEmpty() || topic.get().partitionCount() < positions.size()) return Verdict.HAS_ERASED_DATA;
        if (lacksSchema(index.checkpoint(), assignment.source())) return Verdict.HAS_ERASED_DATA;
        List<LogFacts> logs =
                assignment.logs().facts(spec.topicId(), topic.get().partitions());
        Verdict verdict = logs.size() < topic.get().partitionCount() ? Verdict.UNKNOWN : Verdict.SERVES;
        for (LogFacts log : logs) {
            int partition = log.leader().partition();
            Checkpoint.Position position =
                    partition < positions.size() ? positions.get(partition) : Checkpoint.Position.empty(partition);
            if (hasLostRecords(position, Fate.of(position.in(spec), position.seen(spec), log)))
                return Verdict.HAS_ERASED_DATA;
            if (!spec.isCompacted()) continue;
            var unread = new PartitionRange(
                            partition, log.leader().startOffset(), log.leader().stableOffset())
                    .from(harmlessEnds.getOrDefault(partition, position.next()));
            try (ReadMemory.Share memory = assignment.readMemory().open()) {
                Verdict ofKeys = judgeKeys(index.reader(), assignment.source(), topic.get(), unread, memory);
                if (ofKeys.compareTo(verdict) > 0) verdict = ofKeys;
            }
        }
        return verdict;
    }

    /// Without its schema, nobody can read a record's values any more. Format 2 knows only the latest versions.
    private static boolean lacksSchema(Checkpoint old, TopicSource source) {
        List<SchemaLookup> found = old.schemas().stream()
                .flatMap(schemas -> schemas.lookups().stream())
                .filter(SchemaLookup::isFoundSchema)
                .toList();
        return !SchemaLookups.areCurrent(source.registry(), old.spec().topic(), found)
                || !old.bases().stream().allMatch(basis -> LaterVersions.isCurrent(source.registry(), basis));
    }

    private static boolean hasLostRecords(Checkpoint.Position position, Fate fate) {
        return switch (fate) {
            case Fate.Continues _ -> false;
            case Fate.Removed _ -> position.next() > position.start();
            case Fate.Diverged _, Fate.Renamed _, Fate.OtherTopic _ -> true;
        };
    }

    /// A later record of a key erases the value that the index has.
    private Verdict judgeKeys(
            DirectoryReader reader,
            TopicSource source,
            ScannedTopic topic,
            PartitionRange unread,
            ReadMemory.Share memory)
            throws IOException {
        RecordDecoder decoder = source.decoder();
        PartitionRange rest = unread;
        for (int reads = 0; !rest.isEmpty() && !MAX_READS.isReachedBy(reads); reads++) {
            CommittedRecords cursor = memory.read(source, topic, rest, READ_BYTES);
            while (cursor.next()) {
                ByteBuffer key = cursor.key();
                if (key == null) continue;
                byte[] text = RecordText.keyIdentity(decoder, topic.name(), key, cursor.headers());
                if (!LastRecordOfKey.find(reader, LastRecordOfKey.hash(text)).isEmpty()) return Verdict.HAS_ERASED_DATA;
            }
            rest = rest.from(cursor.nextOffset());
            harmlessEnds.put(rest.partition(), rest.start());
        }
        return rest.isEmpty() ? Verdict.SERVES : Verdict.UNKNOWN;
    }

    private void stopServing() throws IOException {
        Served open = served;
        served = null;
        if (open != null) open.reader().decRef();
    }

    @Override
    public synchronized void close() throws IOException {
        try (embeddings) {
            stopServing();
        }
    }
}
