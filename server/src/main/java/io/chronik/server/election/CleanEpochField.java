package io.chronik.server.election;

import io.chronik.metadata.controller.nodes.NodeRegistration;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// Carries [NodeRegistration#cleanEpoch()] in a tagged field, which a controller of an older release ignores.
public final class CleanEpochField {
    private static final int TAG = 30_120;

    private CleanEpochField() {}

    public static BrokerRegistrationRequestData registration(long cleanEpoch) {
        BrokerRegistrationRequestData request = new BrokerRegistrationRequestData();
        request.unknownTaggedFields()
                .add(new RawTaggedField(
                        TAG, ByteBuffer.allocate(Long.BYTES).putLong(cleanEpoch).array()));
        return request;
    }

    public static long read(BrokerRegistrationRequestData request) {
        for (RawTaggedField field : request.unknownTaggedFields()) {
            if (field.tag() == TAG && field.size() == Long.BYTES)
                return ByteBuffer.wrap(field.data()).getLong();
        }
        return NodeRegistration.UNKNOWN;
    }
}
