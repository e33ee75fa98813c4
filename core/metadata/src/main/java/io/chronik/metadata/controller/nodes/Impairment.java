package io.chronik.metadata.controller.nodes;

/// Why a node cannot do its work. The order is part of the heartbeat's format.
public enum Impairment {
    NONE("it has recovered, and returns after a waiting period"),
    DISK_SLOW("its disk is stalled or very slow; check the device"),
    DISK_FULL("its disk is full; free some space"),
    DISK_UNWRITABLE("writes to its disk fail; check whether it is read-only"),
    METADATA_STALE("it cannot apply the cluster's metadata; check its disk and network"),
    UNREACHABLE("it and other nodes cannot reach each other; check the network and its MTU");

    private final String text;

    Impairment(String text) {
        this.text = text;
    }

    /// A text for operators, which continues a sentence about a node that has handed over.
    public String text() {
        return text;
    }
}
