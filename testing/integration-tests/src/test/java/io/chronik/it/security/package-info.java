/// TLS, authentication and authorization, tested with real clients.
@NullMarked
package io.chronik.it.security;

import org.jspecify.annotations.NullMarked;
