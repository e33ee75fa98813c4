/// Classic groups (KIP-62, 345, 429) and consumer groups (KIP-848): Kafka's group coordinator library, on our log.
///
/// Start reading at [Groups][io.chronik.groups.coordinator.Groups], the class that the handlers use. Only this
/// package refers to the types of `kafka-group-coordinator`, which are internal to Kafka and pinned to one version.
@NullMarked
package io.chronik.groups.coordinator;

import org.jspecify.annotations.NullMarked;
