package io.chronik.protocol.scrub;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import java.util.Optional;

/// The events that may have lost acknowledged records, oldest first.
public record LostRecords(List<Event> events) {
    public static final Extension<Request, LostRecords> EXTENSION =
            new Extension<>(Tags.LOSSES, "the record of lost history", Request.class, LostRecords.class);

    public record Request(long sinceMs) {}

    /// @param topic empty if the event concerns the whole cluster
    /// @param effect what was lost, and what the cluster has done about it
    public record Event(
            long timeMs, String cause, Optional<String> topic, Optional<Integer> partition, String effect) {}
}
