/// Decisions about nodes and the cluster as a whole: registration, fencing, controlled shutdown, decommissioning,
/// voters, feature levels and producer id blocks.
///
/// Start reading at [NodeLifecycle]. Relies on `controller.partitions` for the elections that a node's state change
/// causes.
@NullMarked
package io.chronik.metadata.controller.nodes;

import org.jspecify.annotations.NullMarked;
