/// Logins, groups of users and revocations: the requests that change them, and a node's view of the logins
/// (`docs/design/security.md`). Start reading at [IdentityService].
@NullMarked
package io.chronik.security.identity;

import org.jspecify.annotations.NullMarked;
