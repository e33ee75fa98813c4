package io.chronik.server.election;

import io.chronik.base.Tags;
import io.chronik.metadata.controller.nodes.NodeRegistration;
import java.nio.ByteBuffer;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;
import org.apache.kafka.common.protocol.types.RawTaggedField;

/// Carries [NodeRegistration#cleanEpoch()] in a tagged field, which a controller of an older release ignores.
public final class CleanEpochField {
    private CleanEpochField() {}

    public static BrokerRegistrationRequestData registration(long cleanEpoch) {
        BrokerRegistrationRequestData request = new BrokerRegistrationRequestData();
        request.unknownTaggedFields()
                .add(new RawTaggedField(
                        Tags.CLEAN_EPOCH,
                        ByteBuffer.allocate(Long.BYTES).putLong(cleanEpoch).array()));
        return request;
    }

    public static long read(BrokerRegistrationRequestData request) {
        for (RawTaggedField field : request.unknownTaggedFields()) {
            if (field.tag() == Tags.CLEAN_EPOCH && field.size() == Long.BYTES)
                return ByteBuffer.wrap(field.data()).getLong();
        }
        return NodeRegistration.UNKNOWN;
    }
}
