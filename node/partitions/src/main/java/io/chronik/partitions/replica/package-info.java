/// Replication between nodes. It carries the requests of the `replication` module over the network.
///
/// - On a follower, start reading at [ReplicaFetcher], which fetches from one leader node.
/// - On a leader, start reading at [ReplicaSession], which serves one follower node.
/// - [IsrProposals] sends ISR changes to the controller, and [ReplicationThrottle] limits replicas that are
///   catching up.
///
/// The wire format is Fetch with sessions (KIP-227), with three differences that apply only between Chronik nodes
/// (`docs/design/replication.md`):
///
/// - A partition that a request names gets one response: records, an error, or a new high watermark. It is not sent
///   again until a later request names it, and that request's fetch offset says what is durable on the follower.
/// - A newer request completes the waiting one with an empty response. An acknowledgement therefore takes effect
///   when it arrives, although responses are sent in order. At most two requests of a session are in flight.
/// - An OFFSET_OUT_OF_RANGE response has the leader's log start offset, and its log end offset in the field for the
///   last stable offset.
@NullMarked
package io.chronik.partitions.replica;

import org.jspecify.annotations.NullMarked;
