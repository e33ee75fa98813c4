package io.chronik.registry.state;

import io.chronik.schemas.SchemaReference;
import io.chronik.schemas.SchemaType;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The stored form of a [Change].
///
/// ```text
/// key                                   value, after its format int8 = 1; a tombstone removes the key
/// 1 | context | id int32                guid | fingerprint | type | text | references | metadata | ruleSet
/// 2 | context | subject | number int32  id int32 | guid | timestampMs int64 | deleted int8
/// 3 | context | subject                 count int32 | (config key | value)...
/// 4 | context | subject                 mode
/// 5 | context                           last id int32
///
/// references: count int32 | (name | subject | version int32)...
/// ```
///
/// Numbers are big-endian, and a GUID has 16 bytes. Everything else is a string: a length int32, then UTF-8. A key has
/// no format number, because compaction compares its bytes: another layout needs another first byte.
///
/// A node cannot read a config key that it does not know, but it takes the last value of a key that is repeated. So an
/// optional key is stored as `ALIAS | NUL name = value`, followed by `ALIAS | ""`, and nodes without it skip it.
public final class ChangeCodec {
    private static final byte FORMAT = 1;

    private static final byte SCHEMA = 1;
    private static final byte VERSION = 2;
    private static final byte CONFIG = 3;
    private static final byte MODE = 4;
    private static final byte LAST_ID = 5;

    private static final Set<RegistrySetting> OPTIONAL_KEYS = Set.of(RegistrySetting.VALIDATE_NEW_SCHEMAS);
    private static final String OPTIONAL_MARK = "\0";

    private ChangeCodec() {}

    public static LogRecord encode(Change change) {
        return switch (change) {
            case Change.SetSchema(ContextualId id, Schema schema) ->
                new LogRecord(
                        key(SCHEMA, id.context()).int32(id.id()).toBytes(), schema == null ? null : encode(schema));
            case Change.SetVersion(SubjectName subject, int number, Version version) ->
                new LogRecord(key(VERSION, subject).int32(number).toBytes(), version == null ? null : encode(version));
            case Change.SetConfig(SubjectName subject, Config config) ->
                new LogRecord(key(CONFIG, subject).toBytes(), config.isEmpty() ? null : encode(config));
            case Change.SetMode(SubjectName subject, Mode mode) ->
                new LogRecord(
                        key(MODE, subject).toBytes(),
                        mode == null ? null : value().string(mode.name()).toBytes());
            case Change.SetLastId(String context, int id) ->
                new LogRecord(key(LAST_ID, context).toBytes(), value().int32(id).toBytes());
        };
    }

    /// @throws UnreadableRecordException if the record is corrupt or has a newer format
    static Change decode(LogRecord record) {
        BinaryFieldReader key = new BinaryFieldReader(record.key());
        byte[] bytes = record.value();
        BinaryFieldReader value = bytes == null ? null : new BinaryFieldReader(bytes);
        if (value != null) {
            byte format = value.int8();
            if (format != FORMAT) throw unknown("format " + format);
        }
        Change change = decode(key, value);
        key.requireEnd();
        if (value != null) value.requireEnd();
        return change;
    }

    private static Change decode(BinaryFieldReader key, @Nullable BinaryFieldReader value) {
        byte type = key.int8();
        return switch (type) {
            case SCHEMA -> {
                ContextualId id = new ContextualId(context(key), key.int32());
                yield new Change.SetSchema(id, value == null ? null : schema(id, value));
            }
            case VERSION -> {
                SubjectName subject = subject(key);
                int number = key.int32();
                yield new Change.SetVersion(subject, number, value == null ? null : version(number, value));
            }
            case CONFIG -> new Change.SetConfig(subject(key), value == null ? Config.EMPTY : config(value));
            case MODE -> new Change.SetMode(subject(key), value == null ? null : constant(Mode.class, value.string()));
            case LAST_ID -> {
                if (value == null) throw new UnreadableRecordException("it removes the last id of a context");
                yield new Change.SetLastId(context(key), value.int32());
            }
            default -> throw unknown("type " + type);
        };
    }

    private static BinaryFieldWriter key(byte type, String context) {
        return new BinaryFieldWriter().int8(type).string(context);
    }

    private static BinaryFieldWriter key(byte type, SubjectName subject) {
        return key(type, subject.context()).string(subject.name());
    }

    private static BinaryFieldWriter value() {
        return new BinaryFieldWriter().int8(FORMAT);
    }

    private static byte[] encode(Schema schema) {
        SchemaContent content = schema.content();
        BinaryFieldWriter out = value().guid(schema.guid()).guid(schema.fingerprint());
        out.string(content.type().name())
                .string(content.text())
                .int32(content.references().size());
        for (SchemaReference reference : content.references()) {
            out.string(reference.name()).string(reference.subject()).int32(reference.version());
        }
        return out.string(content.metadata()).string(content.ruleSet()).toBytes();
    }

    private static byte[] encode(Version version) {
        return value().int32(version.id())
                .guid(version.guid())
                .int64(version.timestampMs())
                .int8(version.deleted() ? 1 : 0)
                .toBytes();
    }

    private static byte[] encode(Config config) {
        List<Map.Entry<RegistrySetting, String>> entries = new ArrayList<>();
        config.values().forEach((key, value) -> {
            if (OPTIONAL_KEYS.contains(key)) {
                entries.addFirst(Map.entry(RegistrySetting.ALIAS, ""));
                entries.addFirst(Map.entry(RegistrySetting.ALIAS, OPTIONAL_MARK + key.name() + "=" + value));
            } else {
                entries.add(Map.entry(key, value));
            }
        });
        BinaryFieldWriter out = value().int32(entries.size());
        entries.forEach(entry -> out.string(entry.getKey().name()).string(entry.getValue()));
        return out.toBytes();
    }

    /// Shares the default context's string, which nearly every record has.
    private static String context(BinaryFieldReader key) {
        String context = key.string();
        return context.equals(SubjectName.DEFAULT_CONTEXT) ? SubjectName.DEFAULT_CONTEXT : context;
    }

    private static SubjectName subject(BinaryFieldReader key) {
        return new SubjectName(context(key), key.string());
    }

    private static Schema schema(ContextualId id, BinaryFieldReader in) {
        UUID guid = in.guid();
        UUID fingerprint = in.guid();
        SchemaType type = constant(SchemaType.class, in.string());
        String text = in.string();
        List<SchemaReference> references = new ArrayList<>();
        for (int left = in.int32(); left > 0; left--) {
            references.add(new SchemaReference(in.string(), in.string(), in.int32()));
        }
        SchemaContent content = new SchemaContent(type, text, references, in.string(), in.string());
        return new Schema(id.context(), id.id(), guid, fingerprint.equals(guid) ? guid : fingerprint, content);
    }

    private static Version version(int number, BinaryFieldReader in) {
        return new Version(number, in.int32(), in.guid(), in.int64(), in.int8() != 0);
    }

    private static Config config(BinaryFieldReader in) {
        Map<RegistrySetting, String> values = new EnumMap<>(RegistrySetting.class);
        for (int left = in.int32(); left > 0; left--) {
            RegistrySetting key = constant(RegistrySetting.class, in.string());
            String value = in.string();
            values.put(key, value);
            for (RegistrySetting optional : OPTIONAL_KEYS) {
                String prefix = OPTIONAL_MARK + optional.name() + "=";
                if (key == RegistrySetting.ALIAS && value.startsWith(prefix))
                    values.put(optional, value.substring(prefix.length()));
            }
        }
        return new Config(values);
    }

    private static <E extends Enum<E>> E constant(Class<E> type, String name) {
        try {
            return Enum.valueOf(type, name);
        } catch (IllegalArgumentException e) {
            throw unknown(type.getSimpleName());
        }
    }

    private static UnreadableRecordException unknown(String what) {
        return new UnreadableRecordException(
                "its " + what + " is unknown. If a newer release wrote it, upgrade this node");
    }
}
