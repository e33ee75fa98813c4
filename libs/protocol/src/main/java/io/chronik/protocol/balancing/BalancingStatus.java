package io.chronik.protocol.balancing;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What the balancer is doing. The counts are those of the current work, or of the last if it is idle.
///
/// @param trigger why a rebalance is running: `join`, `disk` or `operator`
/// @param waitingFor why the work makes no progress
/// @param leftMoves includes those that are `moving`
/// @param replicationFactors by topic, the replication factors that topics are being changed to
public record BalancingStatus(
        boolean active,
        boolean automatic,
        Optional<String> trigger,
        Optional<String> waitingFor,
        long throttleBytesPerSecond,
        int doneMoves,
        long doneBytes,
        int leftMoves,
        long leftBytes,
        List<MovesPlan.Move> moving,
        Map<String, Integer> replicationFactors) {

    public static final long UNTHROTTLED = Long.MAX_VALUE;

    public String throttleText() {
        return throttleBytesPerSecond == UNTHROTTLED ? "full speed" : ByteSize.text(throttleBytesPerSecond) + "/s";
    }

    /// One line about work in progress.
    public String progress() {
        String counts = doneMoves + " of " + (doneMoves + leftMoves) + " moves done, " + ByteSize.text(leftBytes)
                + " left at " + throttleText();
        return waitingFor
                .map(reason -> "waiting: " + reason)
                .orElse(leftMoves == 0 ? "preparing the next moves" : counts);
    }
}
