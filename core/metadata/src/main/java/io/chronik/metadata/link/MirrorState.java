package io.chronik.metadata.link;

import java.util.List;
import java.util.Optional;

/// The state of a mirror topic. Records are copied only in [Mirroring].
///
///     Mirroring <--> Paused
///     Mirroring <--> Failed
///     any of the three <--> Promoting --> Promoted
public sealed interface MirrorState {
    /// Whether it has a field that needs metadata version 8.
    default boolean hasComparison() {
        return (this instanceof Promoting promoting && promoting.skipsRecords())
                || (this instanceof Promoted promoted && promoted.differences().isPresent());
    }

    record Mirroring() implements MirrorState {}

    record Paused() implements MirrorState {}

    /// Copying more would mix or skip records.
    record Failed(String cause) implements MirrorState {}

    /// Copying has stopped, so that both sides can be compared and the group offsets copied a last time.
    ///
    /// @param forced whether the promotion completes whatever is lost. Otherwise the topic goes back to mirroring.
    /// @param skipsRecords whether the operator has asked not to compare the records
    record Promoting(boolean forced, boolean skipsRecords) implements MirrorState {}

    /// An ordinary topic from now on.
    ///
    /// @param partitions by partition number
    /// @param differences what differed besides the end offsets, or was not compared. Absent if that was not
    ///     recorded, because the cluster's metadata version had no place for it.
    record Promoted(long timeMs, boolean forced, List<Cutover> partitions, Optional<List<String>> differences)
            implements MirrorState {
        public Promoted {
            partitions = List.copyOf(partitions);
        }
    }
}
