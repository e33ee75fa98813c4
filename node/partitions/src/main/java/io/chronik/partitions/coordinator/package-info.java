/// Connects coordinators to the node: their internal topics, the log and the elections of these topics, and
/// FindCoordinator. The state machines themselves belong to features, and run on the `coordinators` module.
///
/// Start reading at [Coordinators][io.chronik.partitions.coordinator.Coordinators].
@NullMarked
package io.chronik.partitions.coordinator;

import org.jspecify.annotations.NullMarked;
