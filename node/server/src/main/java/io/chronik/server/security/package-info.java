/// What the server requires from the security feature. [NodeSecurity] is the whole contract, and the `security`
/// module implements it. TLS is separate, in `io.chronik.tls`.
@NullMarked
package io.chronik.server.security;

import org.jspecify.annotations.NullMarked;
