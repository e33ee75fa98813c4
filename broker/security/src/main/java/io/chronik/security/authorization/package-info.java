/// Enforces ACLs on Kafka requests and HTTP endpoints. It takes what each API requires from the node's
/// `AuthorizationTable`, gets decisions from the `acl` package, and reports them to the `audit` package. Start at
/// [RequestAuthorizer].
@NullMarked
package io.chronik.security.authorization;

import org.jspecify.annotations.NullMarked;
