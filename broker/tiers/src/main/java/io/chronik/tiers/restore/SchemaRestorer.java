package io.chronik.tiers.restore;

import io.chronik.admin.carrier.RegistryConnection;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.SchemaTopicFormat;
import io.chronik.admin.schema.migration.ImportPlan;
import io.chronik.admin.schema.migration.Importer;
import io.chronik.admin.schema.migration.RegistrySnapshot;
import io.chronik.api.client.Impersonation;
import io.chronik.api.client.InternalClient;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.tier.RemoteLog;
import io.chronik.objectstore.StoreFailure;
import io.chronik.protocol.Failure;
import io.chronik.server.recovery.RestoreRepair;
import io.chronik.tiers.restore.load.CopyReader;
import io.chronik.tiers.restore.plan.RestoreSource;
import io.chronik.tiers.restore.plan.SchemaPlanner;
import io.chronik.tiers.restore.plan.TopicPlan;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.utils.Utils;

/// Brings a restored topic's schemas from its backup into this cluster's registry. Blocks.
///
/// @param allowsBaseName whether every node knows the setting that keeps a renamed topic's subjects
record SchemaRestorer(InternalClient client, CopyReader reader, boolean allowsBaseName) {
    /// Returns `topic` with the settings and notes that follow. A registry that fails does not keep the records away.
    TopicPlan restore(TopicPlan topic, RestoreSource source, boolean dryRun) {
        try {
            Map<ByteBuffer, ByteBuffer> state = registryIn(source);
            if (state.isEmpty()) return topic;
            SchemaTopicFormat format = RestoreRepair.format(SchemaTopicFormat.class);
            var backup = new SchemaPlanner.Backup(format.versions(state), format.aliases(state));
            return backup.versions().isEmpty() ? topic : register(topic, backup, dryRun);
        } catch (StoreFailure | Failure e) {
            return topic.with(
                    Map.of(),
                    List.of(
                            "Its schemas were not restored, so any schema ids in its records may mean something else here: "
                                    + e.getMessage()));
        }
    }

    private TopicPlan register(TopicPlan topic, SchemaPlanner.Backup backup, boolean dryRun) {
        try (RegistryConnection connection = new RegistryConnection(client.clientProperties(Impersonation.OF_NODE))) {
            RegistryClient registry = new RegistryClient(connection::send);
            RegistrySnapshot existing = RegistrySnapshot.read(registry);
            SchemaPlanner.Plan plan = new SchemaPlanner(topic, backup, existing, allowsBaseName).plan();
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
        return state;
    }

    private static ByteBuffer copy(ByteBuffer bytes) {
        return ByteBuffer.wrap(Utils.toArray(bytes));
    }
}
