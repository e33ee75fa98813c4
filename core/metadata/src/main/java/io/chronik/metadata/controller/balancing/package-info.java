/// The balancer: it moves replicas and leaders when a node joins, a disk fills up or an operator asks, and it changes
/// replication factors (`docs/design/membership.md`).
///
/// Start reading at [RebalancePlan], which says where the replicas should be, then [Balancer], which gets them there
/// a few at a time. [BalancingDecisions] has the operator's requests.
@NullMarked
package io.chronik.metadata.controller.balancing;

import org.jspecify.annotations.NullMarked;
