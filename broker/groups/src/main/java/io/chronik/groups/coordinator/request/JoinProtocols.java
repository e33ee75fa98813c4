package io.chronik.groups.coordinator.request;

import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;

/// Removes duplicates from the protocols of a JoinGroup request. Kafka's coordinator counts a protocol as often as
/// a member lists it. With a duplicate, no protocol appears to be supported by all members, every rebalance throws
/// in its timer, and no member ever gets a response.
public final class JoinProtocols {
    private JoinProtocols() {}

    public static JoinGroupRequestData once(JoinGroupRequestData request) {
        Set<String> names = new HashSet<>();
        JoinGroupRequestProtocolCollection first = new JoinGroupRequestProtocolCollection();
        for (JoinGroupRequestProtocol protocol : request.protocols()) {
            if (names.add(protocol.name())) first.add(protocol.duplicate());
        }
        return first.size() == request.protocols().size()
                ? request
                : request.duplicate().setProtocols(first);
    }
}
