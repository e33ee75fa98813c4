package io.chronik.metadata.link;

import java.util.List;

/// The state of a mirror topic. Records are copied only in [Mirroring].
///
///     Mirroring <--> Paused
///     Mirroring <--> Failed
///     any of the three <--> Promoting --> Promoted
public sealed interface MirrorState {
    record Mirroring() implements MirrorState {}

    record Paused() implements MirrorState {}

    /// Copying more would mix or skip records.
    record Failed(String cause) implements MirrorState {}

    /// Copying has stopped, so that both sides can be compared and the group offsets copied a last time.
    ///
    /// @param forced whether the promotion completes whatever is lost. Otherwise the topic goes back to mirroring.
    record Promoting(boolean forced) implements MirrorState {}

    /// An ordinary topic from now on.
    ///
    /// @param partitions by partition number
    record Promoted(long timeMs, boolean forced, List<Cutover> partitions) implements MirrorState {
        public Promoted {
            partitions = List.copyOf(partitions);
        }
    }
}
