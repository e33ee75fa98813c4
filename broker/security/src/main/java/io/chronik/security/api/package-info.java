/// The Kafka APIs that manage ACLs, SCRAM users, quotas and delegation tokens: their handlers, the permissions that
/// they require, and their changes for the audit log. Describe requests are served from the metadata image, and
/// changes are forwarded to the controller. Start at [SecurityApis].
@NullMarked
package io.chronik.security.api;

import org.jspecify.annotations.NullMarked;
