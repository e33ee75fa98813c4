package io.chronik.admin.share;

import java.util.List;
import java.util.Optional;

/// One share partition, as its leader sees it. Times are milliseconds since the epoch, by the leader's clock.
///
/// @param startOffset every record below it is finished
/// @param endOffset exclusive, for the group's isolation level
/// @param oldestAgeMs how long the oldest unfinished record has been due. It is 0 if there is none, and empty if the
///     record cannot be read.
/// @param holds the lowest offsets first. The request limits their number.
/// @param stall why the partition makes no progress
/// @param notes what else an operator should know, such as records that retention has removed
public record QueueStatus(
        long startOffset,
        long endOffset,
        QueueCounts records,
        Optional<Long> oldestAgeMs,
        List<Hold> holds,
        Optional<Stall> stall,
        List<String> notes) {

    /// @param reason one of a few constants, such as `window_full`
    /// @param message what is wrong, and what to do about it
    public record Stall(String reason, String message) {}

    /// Consecutive records that one member has acquired.
    public record Hold(long firstOffset, long lastOffset, String memberId, int deliveryCount, long expiresMs) {}

    /// A status, or the reason why there is none.
    public record Result(Optional<QueueStatus> status, Optional<String> error) {
        public static Result of(QueueStatus status) {
            return new Result(Optional.of(status), Optional.empty());
        }

        public static Result failed(String reason) {
            return new Result(Optional.empty(), Optional.of(reason));
        }
    }
}
