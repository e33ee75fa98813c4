/// Consumer groups, classic (KIP-62, 345, 429) and new (KIP-848): Kafka's group coordinator library on our log.
///
/// Start reading at [Groups][io.chronik.groups.coordinator.Groups], the one class that the server uses. Only this
/// package names the types of `kafka-group-coordinator`: they are internal to Kafka and pinned to one version.
@NullMarked
package io.chronik.groups.coordinator;

import org.jspecify.annotations.NullMarked;
