/// Evaluates ACLs. [AuthorizationState] holds everything that a decision depends on, [AclAuthorizer] decides with
/// Kafka's `StandardAuthorizer`, and [AclPolicy] explains a decision for the audit log and the CLI. It relies on
/// the metadata image and the node's settings, and does no I/O. Start at [AuthorizationState].
@NullMarked
package io.chronik.security.acl;

import org.jspecify.annotations.NullMarked;
