/// Share sessions (KIP-932): which partitions a member fetches from on this node, the order of its requests, and the
/// fetches that wait. A session runs on the lane of its group's share partitions, and ends with its connection. Start
/// reading at [io.chronik.queues.session.ShareSessions].
@NullMarked
package io.chronik.queues.session;

import org.jspecify.annotations.NullMarked;
