package io.chronik.tiers.restore;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaTopicFormat;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.admin.schema.migration.ImportPlan;
import io.chronik.admin.schema.migration.Importer;
import io.chronik.admin.schema.migration.RegistrySnapshot;
import io.chronik.api.client.Impersonation;
import io.chronik.api.client.InternalClient;
import io.chronik.log.batch.BatchHeader;
import io.chronik.log.batch.RecordCursor.Caps;
import io.chronik.log.batch.RecordReader;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.controller.configs.SchemaValidationCheck;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.StoreFailure;
import io.chronik.protocol.Failure;
import io.chronik.schemas.wire.WireFormat;
import io.chronik.server.recovery.RestoreRepair;
import io.chronik.tiers.format.RemoteSegment;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.restore.plan.SchemaRestorePlanner;
import io.chronik.tiers.restore.plan.TopicPlan;
import java.nio.ByteBuffer;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;

/// Brings a restored topic's schemas from its backup into this cluster's registry. Blocks.
record SchemaRestorer(InternalClient client, CopyReader reader, ClusterImage image) {
    private static final int SAMPLED_PARTITIONS = 32;
    private static final int SAMPLED_BYTES = 16 << 20;

    /// Returns `topic` with the settings and notes that follow. A registry that fails does not keep the records away.
    TopicPlan restore(TopicPlan topic, RestoreSource source, boolean dryRun) {
        try {
            Map<ByteBuffer, ByteBuffer> state = registryIn(source);
            if (state.isEmpty() && image.topic(InternalTopics.SCHEMAS).isEmpty()) return topic;
            SchemaTopicFormat format = RestoreRepair.format(SchemaTopicFormat.class);
            List<SchemaVersion> versions = format.versions(state);
            var backup = new SchemaRestorePlanner.Backup(
                    versions, format.aliases(state), format.lastIds(state), sample(topic, source, versions));
            return register(topic, backup, dryRun);
        } catch (StoreFailure | Failure e) {
            return topic.with(
                    Map.of(),
                    List.of(
                            "Its schemas were not restored, so any schema ids in its records may mean something else here: "
                                    + e.getMessage()));
        }
    }

    private TopicPlan register(TopicPlan topic, SchemaRestorePlanner.Backup backup, boolean dryRun) {
        try (RegistryConnection connection = new RegistryConnection(client.clientProperties(Impersonation.OF_NODE))) {
            RegistryClient registry = new RegistryClient(connection::send);
            RegistrySnapshot existing = RegistrySnapshot.read(registry);
            SchemaRestorePlanner.Plan plan = new SchemaRestorePlanner(
                            topic, backup, existing, SchemaValidationCheck.allowsBaseName(image))
                    .plan();
            ImportPlan result = dryRun ? plan.imports() : Importer.apply(plan.imports(), registry, existing);
            if (!result.conflicts().isEmpty())
                throw new Failure(result.conflicts().getFirst().subject() + ": "
                        + result.conflicts().getFirst().reason());
            return plan.topic();
        }
    }

    private Map<ByteBuffer, ByteBuffer> registryIn(RestoreSource source) {
        Optional<TopicImage> schemas = source.point().image().topic(InternalTopics.SCHEMAS);
        if (schemas.isEmpty()) return Map.of();
        RemoteLog log = source.remoteLog(schemas.get().id(), 0);
        Map<ByteBuffer, ByteBuffer> state = new HashMap<>();
        reader.read(reader.segments(log, log.startOffset()), log.startOffset(), (batches, _) -> {
            for (var record : MemoryRecords.readableRecords(batches).records()) {
                if (record.hasKey())
                    state.compute(copy(record.key()), (_, _) -> record.hasValue() ? copy(record.value()) : null);
            }
            return true;
        });
        return Collections.unmodifiableMap(state);
    }

    /// A sample from the start and from the last segment of some partitions, and so from all records of a small topic.
    private SchemaRestorePlanner.Sample sample(TopicPlan topic, RestoreSource source, List<SchemaVersion> versions) {
        Set<Integer> known = versions.stream().map(SchemaVersion::id).collect(Collectors.toSet());
        Set<Integer> ids = new HashSet<>();
        IntConsumer onId = id -> {
            if (known.contains(id)) ids.add(id);
        };
        TopicImage original =
                source.point().image().topic(topic.origin().name()).orElse(null);
        if (original == null || known.isEmpty()) return new SchemaRestorePlanner.Sample(ids, known.isEmpty());
        List<RemoteLog> logs = IntStream.range(0, original.partitions().size())
                .mapToObj(partition -> source.remoteLog(original.id(), partition))
                .filter(log -> !log.isEmpty())
                .toList();
        int count = Math.min(logs.size(), SAMPLED_PARTITIONS);
        boolean isWhole = count == logs.size();
        for (RemoteLog log : logs.subList(0, count)) {
            List<RemoteSegment> segments = reader.segments(log, log.startOffset());
            if (segments.isEmpty()) continue;
            long endOffset = read(segments, log.startOffset(), SAMPLED_BYTES / count, onId);
            if (endOffset >= log.endOffset()) continue;
            long tailOffset = Math.max(endOffset, segments.getLast().baseOffset());
            long tailEndOffset = read(List.of(segments.getLast()), tailOffset, SAMPLED_BYTES / count, onId);
            isWhole &= tailOffset == endOffset && tailEndOffset >= log.endOffset();
        }
        return new SchemaRestorePlanner.Sample(ids, isWhole);
    }

    /// Returns the end of what it has read.
    private long read(List<RemoteSegment> segments, long offset, long maxBytes, IntConsumer onId) {
        AtomicLong readBytes = new AtomicLong();
        AtomicLong endOffset = new AtomicLong(offset);
        reader.read(segments, offset, (batches, end) -> {
            endOffset.set(end);
            readBytes.addAndGet(batches.remaining());
            findIds(batches, onId);
            return readBytes.get() < maxBytes;
        });
        return endOffset.get();
    }

    /// Keeps only the start of each key and value, because a batch can decompress to more than the heap.
    static void findIds(ByteBuffer batches, IntConsumer onId) {
        for (int at = batches.position(); at < batches.limit(); at += (int) BatchHeader.sizeBytes(batches, at)) {
            ByteBuffer batch = batches.slice(at, (int) BatchHeader.sizeBytes(batches, at));
            int count = BatchHeader.recordCount(batch, 0);
            if (!RecordReader.isDataBatch(batch) || count == 0) continue;
            try (RecordReader records = RecordReader.over(batch, Caps.NONE, WireFormat.PREFIX_BYTES, List.of())) {
                for (int i = 0; i < count; i++) {
                    records.next();
                    ByteBuffer key = records.key().bytes();
                    ByteBuffer value = records.value().bytes();
                    if (key != null) onId.accept(WireFormat.prefixId(key));
                    if (value != null) onId.accept(WireFormat.prefixId(value));
                }
            } catch (RecordReader.UnreadableBatchException e) {
                throw new Failure("the batch at offset " + BatchHeader.baseOffset(batch, 0) + " is corrupt", e);
            }
        }
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        return ByteBuffer.wrap(Utils.toArray(bytes));
    }
}
