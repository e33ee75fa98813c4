package io.chronik.quorum.controller;

import io.chronik.base.Tags;
import io.chronik.metadata.controller.nodes.Impairment;
import io.chronik.metadata.controller.nodes.NodeCondition;
import io.chronik.net.peer.TaggedFields;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.message.BrokerHeartbeatRequestData;
import org.apache.kafka.common.message.BrokerHeartbeatResponseData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// Tagged fields of heartbeats, which older releases ignore. A request has the node's condition unless that is
/// good, and a response has the cause while the node has handed over.
///
///     request: impairment int8 | diskDelayMs int32 | lowOnSpace int8 | up to the end: unreachable int32
///     response: impairment int8
public final class ConditionField {
    private static final int HEADER_BYTES = Integer.BYTES + 2;
    private static final List<Impairment> CODES = List.of(Impairment.values());

    private ConditionField() {}

    public static RawTaggedField of(NodeCondition condition) {
        ByteBuffer out = ByteBuffer.allocate(
                        HEADER_BYTES + Integer.BYTES * condition.unreachable().size())
                .put((byte) CODES.indexOf(condition.impairment()))
                .putInt(condition.diskDelayMs())
                .put((byte) (condition.lowOnSpace() ? 1 : 0));
        condition.unreachable().forEach(out::putInt);
        return new RawTaggedField(Tags.NODE_CONDITION, out.array());
    }

    static RawTaggedField of(Impairment cause) {
        return new RawTaggedField(Tags.NODE_CONDITION, new byte[] {(byte) CODES.indexOf(cause)});
    }

    static NodeCondition read(BrokerHeartbeatRequestData heartbeat) {
        return TaggedFields.find(heartbeat, Tags.NODE_CONDITION, HEADER_BYTES)
                .map(in -> new NodeCondition(impairment(in), in.getInt(), in.get() != 0, nodes(in)))
                .orElse(NodeCondition.GOOD);
    }

    public static Optional<Impairment> read(BrokerHeartbeatResponseData response) {
        return TaggedFields.find(response, Tags.NODE_CONDITION, 1).map(ConditionField::impairment);
    }

    private static Impairment impairment(ByteBuffer in) {
        int code = Byte.toUnsignedInt(in.get());
        return code < CODES.size() ? CODES.get(code) : Impairment.NONE;
    }

    private static List<Integer> nodes(ByteBuffer in) {
        List<Integer> nodes = new ArrayList<>();
        while (in.remaining() >= Integer.BYTES) nodes.add(in.getInt());
        return nodes;
    }
}
