package io.chronik.server.wiring;

import io.chronik.host.config.NodeSettings;
import io.chronik.host.liveness.LoadAwareClock;
import io.chronik.host.liveness.LoadMonitor;
import java.util.stream.Stream;

/// The clock of each timeout that detects a failure. Defaults are extended on an overloaded machine; a group of
/// timeouts of which the operator has set one is not.
///
/// @param sessions fencing by the controller, a node's own isolation, and the sentinel
/// @param quorum fetches, elections and requests of the metadata quorum
/// @param replicas how long a follower may lag. Never extended, because `acks=all` waits for a follower meanwhile
record FailureClocks(LoadAwareClock sessions, LoadAwareClock quorum, LoadAwareClock replicas) {
    static FailureClocks of(NodeSettings settings, LoadMonitor load) {
        return new FailureClocks(
                load.clock(isAnySet(settings, "broker.session.timeout.ms", "chronik.node.disconnect.grace.ms")),
                load.clock(isAnySet(
                        settings,
                        "controller.quorum.fetch.timeout.ms",
                        "controller.quorum.election.timeout.ms",
                        "controller.quorum.request.timeout.ms")),
                load.withoutPauses());
    }

    private static boolean isAnySet(NodeSettings settings, String... names) {
        return Stream.of(names).anyMatch(settings::isSet);
    }
}
