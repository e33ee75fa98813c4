/// The APIs of share groups that the group coordinator serves: membership and offsets (KIP-932). Fetches and
/// acknowledgements go to the partitions' leaders, in the `queues` module.
@NullMarked
package io.chronik.groups.share;

import org.jspecify.annotations.NullMarked;
