package io.chronik.net.transport;

import io.chronik.base.Lane;
import io.chronik.host.config.HostPort;

/// A lane that opens outbound connections and delivers their events.
public interface Dialer extends Lane {
    /// Starts to connect. Never blocks, and delivers no event before it returns. Resolves the host name on each
    /// call.
    OutboundConnection open(HostPort address, int maxFrameBytes, OutboundConnection.Events events);
}
