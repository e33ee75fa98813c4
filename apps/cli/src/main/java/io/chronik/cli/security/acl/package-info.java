/// `chronik security acl` and `chronik security can`. `can` reads the cluster's ACLs and evaluates them locally
/// with the same code as a node. Start reading at [AclCommand]; [AclSyntax] parses the arguments.
@NullMarked
package io.chronik.cli.security.acl;

import org.jspecify.annotations.NullMarked;
