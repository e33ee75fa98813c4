package io.chronik.protocol.scrub;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;

/// A request about scrubs and repairs. Each is answered with the status after it.
public sealed interface ScrubRequest {
    Extension<ScrubRequest, ScrubStatus> EXTENSION =
            new Extension<>(Tags.SCRUB, "scrubs", ScrubRequest.class, ScrubStatus.class);

    record DescribeScrub() implements ScrubRequest {}

    /// Starts a scrub on all nodes. One that is running starts over.
    record StartScrub() implements ScrubRequest {}

    /// Gives up those of the offsets, both inclusive, that are damaged and have no intact copy.
    ///
    /// @param force also while a replica is down, which may have them
    record SkipDamage(String topic, int partition, long firstOffset, long lastOffset, boolean force)
            implements ScrubRequest {}
}
