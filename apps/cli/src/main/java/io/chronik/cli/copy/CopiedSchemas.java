package io.chronik.cli.copy;

import io.chronik.admin.schema.BoundSubjects;
import io.chronik.admin.schema.ImpossibleIds;
import io.chronik.admin.schema.RecordPart;
import io.chronik.admin.schema.RegistryClient;
import io.chronik.admin.schema.RegistryError;
import io.chronik.base.BoundedCache;
import io.chronik.base.SchemaBinding;
import io.chronik.protocol.Failure;
import io.chronik.schemas.InvalidPayloadException;
import io.chronik.schemas.SchemaSource;
import io.chronik.schemas.wire.Envelope;
import io.chronik.schemas.wire.SchemaId;
import io.chronik.schemas.wire.WireFormat;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;

/// Sees to it that the schema ids in copied records mean in the target what they mean in the source. One thread.
final class CopiedSchemas {
    private final String source;
    private final String target;
    private final BoundSubjects from;
    private final BoundSubjects to;
    private final ImpossibleIds impossibleIds;
    private final Consumer<String> warnings;
    private final BoundedCache<Map.Entry<RecordPart, SchemaId>, Boolean> checked = new BoundedCache<>(10_000);
    private boolean hasWarned;

    CopiedSchemas(RegistryClient registry, String source, String target, Consumer<String> warnings) {
        this.warnings = warnings;
        this.source = source;
        this.target = target;
        from = new BoundSubjects(registry, source);
        to = new BoundSubjects(registry, target);
        impossibleIds = new ImpossibleIds(registry, System::currentTimeMillis);
    }

    /// The settings that bind a new target to the schemas of the source.
    Map<String, String> settingsOfTarget() {
        try {
            Map<String, String> settings = new HashMap<>(from.settings());
            settings.remove(SchemaBinding.BASE_NAME);
            List<String> restored = from.restoredContexts();
            if (!restored.isEmpty()) settings.put(SchemaBinding.RESTORED_CONTEXTS, String.join(",", restored));
            if (from.exists(RecordPart.VALUE)
                    || from.exists(RecordPart.KEY)
                    || from.hasAnySubject()
                    || !from.settings().isEmpty())
                SchemaBinding.baseNameAfterRename(source, target, from.settings())
                        .ifPresent(base -> settings.put(SchemaBinding.BASE_NAME, base));
            return settings;
        } catch (Failure e) {
            if (RegistryError.isOutage(e)) throw e;
            return new HashMap<>();
        }
    }

    /// The base name and the restored contexts that an existing target lacks to read records as the source does.
    /// Empty if it has subjects or settings of its own, or needs more settings than those.
    Map<String, String> missingSettings() {
        Map<String, String> wanted = settingsOfTarget();
        try {
            boolean needsOnlyThose = wanted.containsKey(SchemaBinding.BASE_NAME)
                    && wanted.size() == (wanted.containsKey(SchemaBinding.RESTORED_CONTEXTS) ? 2 : 1);
            return needsOnlyThose && to.settings().isEmpty() && !to.hasAnySubject() ? wanted : Map.of();
        } catch (Failure e) {
            if (RegistryError.isOutage(e)) throw e;
            return Map.of();
        }
    }

    /// @throws Failure if the target's readers would decode the record with another schema, or not at all
    void check(ConsumerRecord<byte[], byte[]> record) {
        for (RecordPart part : RecordPart.values()) {
            SchemaId id = idOf(record, part).orElse(null);
            if (id == null || checked.get(Map.entry(part, id)) != null || impossibleIds.contains(id)) continue;
            Optional<SchemaSource> meant = from.findSource(part, id);
            if (meant.isEmpty()) impossibleIds.onMiss();
            else if (!to.findSource(part, id).equals(meant))
                throw RecordChanges.failure(
                        record,
                        new Failure("the schema " + id + " of its " + part.field() + " is another schema or none in "
                                + target + ". Give that topic the same " + SchemaBinding.CONTEXT + ", "
                                + SchemaBinding.BASE_NAME + " and " + SchemaBinding.RESTORED_CONTEXTS + " as " + source
                                + ", or pass --raw"));
            else if (!hasWarned && losesSubject(part, id, meant.get())) {
                hasWarned = true;
                warnings.accept(
                        "no subject of " + target + " has the schema " + id + ", so its readers miss renamed fields"
                                + " and may not decode keys. Add " + source + " to its " + SchemaBinding.BASE_NAME);
            }
            checked.put(Map.entry(part, id), true, 1);
        }
    }

    private boolean losesSubject(RecordPart part, SchemaId id, SchemaSource schema) {
        try {
            Optional<String> name = RegistryClient.parse(schema).recordName(List.of());
            return from.usage(part, id, name).isPresent()
                    && to.usage(part, id, name).isEmpty();
        } catch (Failure e) {
            if (RegistryError.isOutage(e)) throw e;
            // A schema that is invalid, or a subject that the user may not read
            return false;
        }
    }

    private static Optional<SchemaId> idOf(ConsumerRecord<byte[], byte[]> record, RecordPart part) {
        byte[] data = part == RecordPart.KEY ? record.key() : record.value();
        if (data == null) return Optional.empty();
        ByteBuffer header = RecordChanges.idOf(record, part);
        if (header == null && WireFormat.prefixId(ByteBuffer.wrap(data)) <= 0) return Optional.empty();
        try {
            return WireFormat.read(header, ByteBuffer.wrap(data)).map(Envelope::id);
        } catch (InvalidPayloadException _) {
            return Optional.empty();
        }
    }
}
