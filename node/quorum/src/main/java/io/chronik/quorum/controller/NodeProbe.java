package io.chronik.quorum.controller;

/// Detects that a node's process has exited.
@FunctionalInterface
public interface NodeProbe {
    /// Detects nothing.
    NodeProbe NONE = (_, _) -> {};

    /// Connects to the node's internal listener once, and runs `refused`, on any thread, if the connection is
    /// refused. A node that is merely unresponsive is not reported.
    void probe(int nodeId, Runnable refused);
}
