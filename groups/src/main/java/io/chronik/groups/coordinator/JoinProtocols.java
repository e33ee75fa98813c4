package io.chronik.groups.coordinator;

import java.util.HashSet;
import java.util.Set;
import org.apache.kafka.common.message.JoinGroupRequestData;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocol;
import org.apache.kafka.common.message.JoinGroupRequestData.JoinGroupRequestProtocolCollection;

/// The protocols that a member of a classic group knows, each of them once. The library counts a protocol as often as a
/// member names it; then no protocol seems to be known to all, each rebalance throws in its timer, and nobody in the
/// group is ever answered.
final class JoinProtocols {
    private JoinProtocols() {}

    static JoinGroupRequestData once(JoinGroupRequestData request) {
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
