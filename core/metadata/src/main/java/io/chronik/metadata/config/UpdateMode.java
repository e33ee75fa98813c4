package io.chronik.metadata.config;

/// How a node's setting may be changed while it runs.
public enum UpdateMode {
    /// It can be set only in the static configuration.
    READ_ONLY,
    /// It can be changed for one node, by its id.
    PER_NODE,
    /// It can be changed for one node, or for all nodes at once.
    CLUSTER_WIDE
}
