/// Serves a request to the registry on any node, whichever transport has carried it: it chooses the state that a read
/// may use, sends changes to the leader, and applies ACLs, the memory limit and the audit log.
///
/// Start reading at [RegistryService]. [NodeRegistry] builds all parts.
@NullMarked
package io.chronik.registry.service;

import org.jspecify.annotations.NullMarked;
