/// The leader epochs of a log (KIP-101). Followers and consumers use them to find the offset at which their records
/// diverge from the leader's. It does no I/O and relies on no other package of the log.
///
/// Start reading at [LeaderEpochHistory].
@NullMarked
package io.chronik.log.epoch;

import org.jspecify.annotations.NullMarked;
