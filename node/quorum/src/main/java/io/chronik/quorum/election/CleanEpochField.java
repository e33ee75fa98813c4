package io.chronik.quorum.election;

import io.chronik.base.Tags;
import io.chronik.metadata.controller.nodes.NodeRegistration;
import io.chronik.net.peer.TaggedFields;
import org.apache.kafka.common.message.BrokerRegistrationRequestData;

/// Carries [NodeRegistration#cleanEpoch()] in a tagged field, which a controller of an older release ignores.
public final class CleanEpochField {
    private CleanEpochField() {}

    public static BrokerRegistrationRequestData registration(long cleanEpoch) {
        return TaggedFields.addLong(new BrokerRegistrationRequestData(), Tags.CLEAN_EPOCH, cleanEpoch);
    }

    public static long read(BrokerRegistrationRequestData request) {
        return TaggedFields.findLong(request, Tags.CLEAN_EPOCH).orElse(NodeRegistration.UNKNOWN);
    }
}
