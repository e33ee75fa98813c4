/// The controller's decisions about ACLs, SCRAM users, delegation tokens and quotas, and the describe requests for
/// them. Each class is a pure function of a request and a metadata image. [AclChanges] is the shortest example.
@NullMarked
package io.chronik.metadata.controller.security;

import org.jspecify.annotations.NullMarked;
