package io.chronik.server.net;

import java.net.InetAddress;
import java.util.Map;

/// How many connections each address may have: `exceptions`, and all others `usual`.
public record MaxConnectionsPerIp(int usual, Map<InetAddress, Integer> exceptions) {
    public MaxConnectionsPerIp {
        if (usual < 0) throw new IllegalArgumentException("limits too small");
        exceptions = Map.copyOf(exceptions);
    }

    public int of(InetAddress peer) {
        return exceptions.isEmpty() ? usual : exceptions.getOrDefault(peer, usual);
    }
}
