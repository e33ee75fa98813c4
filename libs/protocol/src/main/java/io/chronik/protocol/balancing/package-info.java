/// The balancer's protocol, which the CLI and the console use, and the offer to replicate topics that have a single
/// replica. Start reading at [BalancingRequest].
@NullMarked
package io.chronik.protocol.balancing;

import org.jspecify.annotations.NullMarked;
