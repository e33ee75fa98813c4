/// The controller's decisions. Each takes a request and the newest image, and returns a [Decision]: the commands to
/// commit, and the response to send once they are committed. Nothing here changes state. Error codes and messages
/// follow Kafka's, because tools match on them.
///
/// Start reading at [Decision], then pick a subpackage:
///
/// - `topics`: creating and deleting topics, and placing replicas.
/// - `partitions`: leader elections, ISR changes and reassignments.
/// - `nodes`: registration, fencing, decommissioning and feature levels.
/// - `balancing`: spreading replicas and leaders over the nodes, and changing replication factors.
/// - `configs`: config changes.
/// - `security`: ACLs, SCRAM users, quotas and delegation tokens.
@NullMarked
package io.chronik.metadata.controller;

import org.jspecify.annotations.NullMarked;
