package io.chronik.it.requests;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.CompactArrayOf;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.utils.internals.ByteUtils;
import org.jspecify.annotations.Nullable;

/// Writes a request by walking its schema. It also produces what the schema allows but no client would send: null
/// and empty arrays, duplicate elements, and unknown tagged fields. Owned by one thread.
final class RequestWriter {
    private static final int MAX_BYTES = 4 << 20;

    /// Behind it a request stays as short as it can.
    private static final int LONG = 256 << 10;

    private static final Set<ApiKeys> OF_ACLS =
            EnumSet.of(ApiKeys.DESCRIBE_ACLS, ApiKeys.CREATE_ACLS, ApiKeys.DELETE_ACLS);

    private final ByteBuffer buffer = ByteBuffer.allocate(MAX_BYTES);
    private final Cluster cluster;
    private final Conversation conversation;
    private boolean repeats;

    RequestWriter(Cluster cluster, Conversation conversation) {
        this.cluster = cluster;
        this.conversation = conversation;
    }

    Request write(ApiKeys key, short version, long seed, int correlationId) {
        RequestRandom dice = new RequestRandom(seed);
        while (true) {
            FieldValues values = new FieldValues(key, version, dice, cluster, conversation);
            buffer.clear();
            repeats = false;
            writeHeader(key, version, correlationId, dice);
            int bodyAt = buffer.position();
            writeStruct(key.messageType.requestSchemas()[version], "", values, dice);
            if (isUnreadable(key, version, bodyAt)) continue;
            byte[] frame = Arrays.copyOf(buffer.array(), buffer.position());
            return new Request(
                    key, version, seed, correlationId, frame, values.answered(), repeats || values.repeats());
        }
    }

    /// Filters of ACLs with a word that does not exist can't be read by Kafka's classes: both close the connection.
    private boolean isUnreadable(ApiKeys key, short version, int bodyAt) {
        if (!OF_ACLS.contains(key)) return false;
        ByteBuffer body = buffer.duplicate().flip().position(bodyAt);
        try {
            var _ = AbstractRequest.parseRequest(key, version, new ByteBufferAccessor(body));
            return false;
        } catch (RuntimeException refused) {
            return true;
        }
    }

    /// apiKey int16 | apiVersion int16 | correlationId int32 | clientId nullable string | tags from version 2 on
    private void writeHeader(ApiKeys key, short version, int correlationId, RequestRandom dice) {
        buffer.putShort(key.id).putShort(version).putInt(correlationId);
        Type.NULLABLE_STRING.write(buffer, clientId(dice));
        if (key.requestHeaderVersion(version) >= 2) {
            writeUnknownTag(dice);
        }
    }

    private static @Nullable String clientId(RequestRandom dice) {
        if (!dice.odd()) {
            return "generator";
        }
        return dice.below(4) == 0 ? null : dice.one("", "é\n", "x".repeat(300));
    }

    private void writeUnknownTag(RequestRandom dice) {
        if (dice.odd()) {
            ByteUtils.writeUnsignedVarint(1, buffer);
            putTagged(9_999, new byte[dice.below(20)]);
        } else {
            ByteUtils.writeUnsignedVarint(0, buffer);
        }
    }

    private void putTagged(int tag, byte[] value) {
        ByteUtils.writeUnsignedVarint(tag, buffer);
        ByteUtils.writeUnsignedVarint(value.length, buffer);
        buffer.put(value);
    }

    private void writeStruct(Schema schema, String name, FieldValues values, RequestRandom dice) {
        if (schema.isNullable()) {
            boolean absent = dice.chance(700);
            buffer.put((byte) (absent ? -1 : 1));
            if (absent) {
                return;
            }
        }
        values.enter(name);
        for (BoundField field : schema.fields()) {
            writeField(field.def, name, values, dice);
        }
    }

    private void writeField(Field field, String struct, FieldValues values, RequestRandom dice) {
        Type type = field.type;
        if (type instanceof Schema nested) {
            writeStruct(nested, field.name, values, dice);
        } else if (type instanceof TaggedFields tagged) {
            writeTags(tagged, struct, values, dice);
        } else if (type.arrayElementType().isPresent()) {
            writeArray(type, type.arrayElementType().get(), field.name, values, dice);
        } else {
            writeValue(type, values.value(type, struct, field.name));
        }
    }

    private void writeTags(TaggedFields tagged, String struct, FieldValues values, RequestRandom dice) {
        if (tagged.fields().isEmpty() || !dice.odd()) {
            writeUnknownTag(dice);
            return;
        }
        ByteUtils.writeUnsignedVarint(tagged.fields().size(), buffer);
        for (Map.Entry<Integer, Field> entry : tagged.fields().entrySet()) {
            int start = buffer.position();
            writeField(entry.getValue(), struct, values, dice);
            byte[] value = Arrays.copyOfRange(buffer.array(), start, buffer.position());
            buffer.position(start);
            putTagged(entry.getKey(), value);
        }
    }

    private void writeArray(Type array, Type element, String name, FieldValues values, RequestRandom dice) {
        int length = buffer.position() > LONG ? 0 : values.length(name, array.isNullable());
        boolean doubled = length > 0 && dice.odd();
        repeats |= doubled || length > FieldValues.MOST;
        writeLength(array instanceof CompactArrayOf, doubled ? length + 1 : length);
        int start = buffer.position();
        for (int i = 0; i < length; i++) {
            start = buffer.position();
            if (element instanceof Schema schema) {
                writeStruct(schema, name, values, dice);
            } else {
                writeValue(element, values.value(element, name, ""));
            }
        }
        if (doubled) {
            buffer.put(Arrays.copyOfRange(buffer.array(), start, buffer.position()));
        }
    }

    /// -1 is null.
    private void writeLength(boolean compact, int length) {
        if (compact) {
            ByteUtils.writeUnsignedVarint(length + 1, buffer);
        } else {
            buffer.putInt(length);
        }
    }

    private void writeValue(Type type, @Nullable Object value) {
        if (value instanceof byte[] bytes) {
            writeLength(type.toString().startsWith("COMPACT"), bytes.length);
            buffer.put(bytes);
        } else if (value == null && type.toString().endsWith("RECORDS")) {
            writeLength(type.toString().startsWith("COMPACT"), -1);
        } else {
            type.write(buffer, value);
        }
    }
}
