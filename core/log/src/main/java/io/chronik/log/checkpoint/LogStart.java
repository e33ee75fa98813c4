package io.chronik.log.checkpoint;

/// Where a replica's log starts.
///
/// @param confirmedOffset the records below it were deleted on request, or with the consent of a second replica.
///     Those from there up to `offset` were deleted by one node's retention alone.
public record LogStart(long offset, long confirmedOffset) {
    public LogStart {
        confirmedOffset = Math.min(confirmedOffset, offset);
    }

    public static LogStart confirmed(long offset) {
        return new LogStart(offset, offset);
    }

    public boolean isConfirmed() {
        return confirmedOffset == offset;
    }

    public LogStart max(LogStart other) {
        return new LogStart(Math.max(offset, other.offset), Math.max(confirmedOffset, other.confirmedOffset));
    }
}
