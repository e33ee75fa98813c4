/// The Kafka clients through which the console reaches the cluster in the name of each user
/// (`docs/design/features.md`).
///
/// Relies on the node's internal client configuration. Start reading at [ClientPool].
@NullMarked
package io.chronik.console.client;

import org.jspecify.annotations.NullMarked;
