/// The messages about groups of users, logins and revoked users. Start reading at [IdentityRequest].
@NullMarked
package io.chronik.protocol.identity;

import org.jspecify.annotations.NullMarked;
