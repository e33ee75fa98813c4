package io.chronik.simulator.links;

import io.chronik.links.mirror.SourceFetch;

/// What a mirror's leader can ask of its source. It asks for offsets and records only while the source responds.
interface SourcePartition {
    /// Its place in the mirror's network.
    int ADDRESS = 200;

    boolean responds();

    int leaderEpoch();

    long startOffset();

    /// The high watermark.
    long endOffset();

    SourceFetch fetch(long offset, int maxBytes);
}
