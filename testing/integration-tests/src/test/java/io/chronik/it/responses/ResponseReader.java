package io.chronik.it.responses;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Map;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Field;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.requests.ResponseHeader;
import org.apache.kafka.common.utils.Utils;
import org.jspecify.annotations.Nullable;

/// Turns a response into JSON by its schema, so that it shows exactly what was on the wire: null or empty, and which
/// tagged fields were present.
final class ResponseReader {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private ResponseReader() {}

    static JsonNode read(ApiKeys api, int version, ByteBuffer frame) {
        ResponseHeader.parse(frame, api.responseHeaderVersion((short) version));
        JsonNode response = json(api.messageType.responseSchemas()[version].read(frame));
        if (frame.hasRemaining()) throw new AssertionError(frame.remaining() + " bytes follow the response to " + api);
        return response;
    }

    private static JsonNode json(@Nullable Object value) {
        return switch (value) {
            case null -> NODES.nullNode();
            case Struct struct -> fields(struct);
            case Object[] elements -> {
                ArrayNode array = NODES.arrayNode();
                for (Object element : elements) array.add(json(element));
                yield array;
            }
            case MemoryRecords records -> batches(records);
            case ByteBuffer bytes -> NODES.textNode(text(Utils.toArray(bytes)));
            case Double number -> NODES.numberNode(number);
            case Number number -> NODES.numberNode(number.longValue());
            case Boolean flag -> NODES.booleanNode(flag);
            default -> NODES.textNode(value.toString());
        };
    }

    private static JsonNode fields(Struct struct) {
        ObjectNode object = NODES.objectNode();
        for (BoundField field : struct.schema().fields()) {
            Object value = struct.get(field);
            if (field.def.type instanceof TaggedFields known) {
                ((Map<?, ?>) value).forEach((tag, tagged) -> {
                    Field definition = known.fields().get(tag);
                    object.set(definition == null ? "tag" + tag : definition.name, json(tagged));
                });
            } else if (field.def.name.endsWith("error_code") && (short) value != 0) {
                object.put(field.def.name, Errors.forCode((short) value).name());
            } else object.set(field.def.name, json(value));
        }
        return object;
    }

    private static JsonNode batches(MemoryRecords records) {
        ArrayNode batches = NODES.arrayNode();
        for (RecordBatch batch : records.batches()) {
            batches.addObject()
                    .put("offsets", batch.baseOffset() + "-" + batch.lastOffset())
                    .put("bytes", batch.sizeInBytes())
                    .put("leader_epoch", batch.partitionLeaderEpoch())
                    .put("codec", batch.compressionType().id)
                    .put("log_append_time", batch.timestampType().id == 1)
                    .put("max_timestamp", batch.maxTimestamp())
                    .put("producer_id", batch.producerId())
                    .put("epoch", batch.producerEpoch())
                    .put("sequence", batch.baseSequence())
                    .put("transactional", batch.isTransactional())
                    .put("control", batch.isControlBatch());
        }
        return batches;
    }

    private static String text(byte[] bytes) {
        String text = new String(bytes, ISO_8859_1);
        return text.matches("[ -~]*") ? text : Json.BASE64 + Base64.getEncoder().encodeToString(bytes);
    }
}
