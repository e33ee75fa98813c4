/// The messages about groups of users, logins and revoked users. Start reading at [IdentityRequest].
package io.chronik.protocol.identity;
