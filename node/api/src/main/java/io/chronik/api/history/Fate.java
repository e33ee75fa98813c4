package io.chronik.api.history;

import io.chronik.metadata.recovery.Loss;
import java.util.List;
import org.apache.kafka.common.Uuid;

/// What has become of a [LogPosition]. A follower handles every case, without a default branch, so that a new event
/// does not compile until all do. Several can apply at once, so it asks again until the position continues.
public sealed interface Fate {
    /// The log has all that the follower has read, and all that it has yet to read.
    record Continues() implements Fate {}

    /// The log has other records from `at` on, or will get them. If the exact offset is unknown, `at` is earlier.
    record Diverged(LogPosition at) implements Fate {}

    /// The history is the same, but records of it are gone.
    ///
    /// @param startOffset no record below it is left. It can be beyond the position.
    /// @param skipped ranges below the position in which damaged records may have been given up
    /// @param hasMissedTombstones whether tombstones have expired before the follower has read them, so that any of
    ///     its keys may have been deleted
    record Removed(long startOffset, List<Range> skipped, boolean hasMissedTombstones) implements Fate {}

    /// The same log is now that of another topic id or name, because it was undeleted.
    record Renamed(Uuid topicId, String topic) implements Fate {}

    /// The log has nothing to do with the position, whatever its name is.
    record OtherTopic() implements Fate {}

    record Range(long fromOffset, long toOffset) {}

    /// The fate for a follower that keeps no records. Only those that it has not read yet count as removed.
    static Fate of(LogPosition position, LogFacts log) {
        Seen all = log.seen();
        return of(position, new Seen(all.topic(), position.offset(), all.purgedEndOffset(), all.lossCount()), log);
    }

    /// `log` should be younger than `position`. Older facts cannot show what has happened since. Pure.
    static Fate of(LogPosition position, Seen seen, LogFacts log) {
        if (!position.topicId().equals(log.topicId()))
            return log.formerIds().contains(position.topicId())
                    ? new Renamed(log.topicId(), log.topic())
                    : new OtherTopic();
        if (!seen.topic().equals(log.topic())) return new Renamed(log.topicId(), log.topic());
        long sharedEnd = position.sharedEnd(log);
        if (sharedEnd < position.offset()) return new Diverged(log.positionAt(sharedEnd));

        LeaderState leader = log.leader();
        long firstKept = Math.max(seen.startOffset(), leader.startOffset());
        List<Range> skipped = log.losses().stream()
                .filter(loss -> loss.cause() == Loss.Cause.SKIP && loss.number() > seen.lossCount())
                .map(loss ->
                        new Range(Math.max(loss.fromOffset(), firstKept), Math.min(loss.toOffset(), position.offset())))
                .filter(range -> range.fromOffset() < range.toOffset())
                .toList();
        boolean hasMissedTombstones = firstKept < position.offset()
                && leader.purgedEnd() > Math.max(position.offset(), seen.purgedEndOffset());
        return leader.startOffset() > seen.startOffset() || !skipped.isEmpty() || hasMissedTombstones
                ? new Removed(leader.startOffset(), skipped, hasMissedTombstones)
                : new Continues();
    }
}
