/// The vocabulary in which the core and the features state what their requests require. Handlers know nothing about
/// ACLs: each API has an [ApiAuthorization], whose [checks][PermissionCheck] remove what is denied from a request
/// before the handler sees it, and add the errors to its response (`docs/design/security.md`).
///
/// This package decides nothing itself. It relies on [ClientPermissions], which the security module implements with
/// the cluster's ACLs. Start at [ApiAuthorization].
@NullMarked
package io.chronik.server.authorization;

import org.jspecify.annotations.NullMarked;
