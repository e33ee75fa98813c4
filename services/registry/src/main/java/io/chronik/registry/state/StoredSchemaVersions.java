package io.chronik.registry.state;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.schema.SchemaDefinition;
import io.chronik.admin.schema.SchemaTopicFormat;
import io.chronik.admin.schema.SchemaVersion;
import io.chronik.protocol.Failure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.utils.Utils;

/// The versions in the registry's topic, for the restore of a topic from a backup.
public final class StoredSchemaVersions implements SchemaTopicFormat {
    @Override
    public List<SchemaVersion> versions(Map<ByteBuffer, ByteBuffer> state) {
        Map<ContextualId, Schema> schemas = new HashMap<>();
        List<Change.SetVersion> changes = new ArrayList<>();
        state.forEach((key, value) -> {
            Change change = decode(key, value);
            if (change instanceof Change.SetSchema set) schemas.put(set.id(), requireNonNull(set.schema()));
            if (change instanceof Change.SetVersion set) changes.add(set);
        });
        changes.sort(Comparator.comparing(Change.SetVersion::subject).thenComparingInt(Change.SetVersion::number));
        List<SchemaVersion> versions = new ArrayList<>();
        for (Change.SetVersion set : changes) {
            Version version = requireNonNull(set.version());
            Schema schema = schemas.get(new ContextualId(set.subject().context(), version.id()));
            if (schema == null) continue;
            versions.add(new SchemaVersion(
                    set.subject().qualified(),
                    set.number(),
                    version.id(),
                    Optional.of(schema.guid().toString()),
                    version.deleted(),
                    definition(schema.content())));
        }
        return versions;
    }

    @Override
    public Map<String, Integer> lastIds(Map<ByteBuffer, ByteBuffer> state) {
        Map<String, Integer> lastIds = new HashMap<>();
        state.forEach((key, value) -> {
            if (decode(key, value) instanceof Change.SetLastId(String context, int id))
                lastIds.put(context.equals(SubjectName.DEFAULT_CONTEXT) ? "" : ":" + context + ":", id);
        });
        return lastIds;
    }

    @Override
    public Map<String, String> aliases(Map<ByteBuffer, ByteBuffer> state) {
        Map<String, String> aliases = new HashMap<>();
        state.forEach((key, value) -> {
            if (decode(key, value) instanceof Change.SetConfig(SubjectName subject, Config config)
                    && !config.get(RegistrySetting.ALIAS).isEmpty())
                aliases.put(
                        subject.qualified(),
                        SubjectName.parse(config.get(RegistrySetting.ALIAS), subject.context())
                                .qualified());
        });
        return aliases;
    }

    private static Change decode(ByteBuffer key, ByteBuffer value) {
        try {
            return ChangeCodec.decode(new LogRecord(Utils.toArray(key), Utils.toArray(value)));
        } catch (UnreadableRecordException e) {
            throw new Failure("cannot read the backup's schemas: " + e.getMessage(), e);
        }
    }

    private static SchemaDefinition definition(SchemaContent content) {
        return new SchemaDefinition(
                content.type(),
                content.text(),
                content.references(),
                Optional.of(content.metadata()).filter(json -> !json.isEmpty()),
                Optional.of(content.ruleSet()).filter(json -> !json.isEmpty()));
    }
}
