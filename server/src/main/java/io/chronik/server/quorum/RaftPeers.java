package io.chronik.server.quorum;

import io.chronik.server.liveness.SilenceClock;

/// How the Raft host reaches other nodes, and the clock by which it measures their silence.
public record RaftPeers(RaftTransport transport, SilenceClock clock) {
    /// For a quorum of one.
    public static RaftPeers none(String listener) {
        return new RaftPeers(new NoPeers(listener), SilenceClock.realTime());
    }
}
