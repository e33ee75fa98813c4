package io.chronik.protocol.balancing;

import io.chronik.base.Tags;
import io.chronik.protocol.extension.Extension;
import java.util.List;
import java.util.Optional;

/// A request to the balancer. A throttle is in bytes per second, for all moves together, until the current work ends.
public sealed interface BalancingRequest {
    Extension<BalancingRequest, BalancingResponse> EXTENSION =
            new Extension<>(Tags.BALANCING, "balancing", BalancingRequest.class, BalancingResponse.class);

    /// Only asks for the status.
    record Describe() implements BalancingRequest {}

    /// Plans a rebalance and, unless it is a dry run, starts it.
    record Start(Optional<Long> throttle, boolean dryRun) implements BalancingRequest {}

    /// Ends all of the balancer's work. Moves in progress are reverted, and completed ones stay.
    record Cancel() implements BalancingRequest {}

    /// Changes the replication factor of all `topics`, or of none if one of them cannot have it.
    ///
    /// @param assumedMinInSync for a dry run, the `min.insync.replicas` that the topics would have been given first
    record Resize(
            List<String> topics,
            int replicationFactor,
            Optional<Long> throttle,
            boolean dryRun,
            Optional<Integer> assumedMinInSync)
            implements BalancingRequest {
        /// This value of `assumedMinInSync` means that the topics' own setting would have been deleted.
        public static final int DEFAULT_MIN_IN_SYNC = 0;

        public Resize(List<String> topics, int replicationFactor, Optional<Long> throttle, boolean dryRun) {
            this(topics, replicationFactor, throttle, dryRun, Optional.empty());
        }
    }

    /// Whether the request can change the cluster.
    default boolean isChange() {
        return switch (this) {
            case Describe _ -> false;
            case Start start -> !start.dryRun();
            case Cancel _ -> true;
            case Resize resize -> !resize.dryRun();
        };
    }
}
