package io.chronik.net;

import java.net.InetAddress;
import java.util.Map;

/// The connection limit per IP address: the entry in `exceptions`, or else `usual`.
public record MaxConnectionsPerIp(int usual, Map<InetAddress, Integer> exceptions) {
    public MaxConnectionsPerIp {
        if (usual < 0) throw new IllegalArgumentException("limits too small");
        exceptions = Map.copyOf(exceptions);
    }

    public int of(InetAddress peer) {
        return exceptions.isEmpty() ? usual : exceptions.getOrDefault(peer, usual);
    }
}
