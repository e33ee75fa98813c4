/// Security as a feature of the server: SASL authentication, ACLs, the audit log and client quotas
/// (`docs/design/security.md`). It relies on the server for TLS and for the authorization table, and on the
/// metadata for users, ACLs, tokens and quotas.
///
/// Start at [SecurityFeature], which plugs into the node, and [SecurityServices], which connects the packages. A
/// client's request passes them in this order:
///
/// - `sasl` authenticates the connection.
/// - `quota` throttles clients that exceed their quotas.
/// - `authorization` removes what the ACLs deny, with decisions from `acl`, and reports to `audit`.
/// - `api` handles the requests that manage security itself.
@NullMarked
package io.chronik.security;

import org.jspecify.annotations.NullMarked;
