/// TLS: where keys and certificates come from, and what a connection gets of them. Start at [ListenerTls].
@NullMarked
package io.chronik.server.tls;

import org.jspecify.annotations.NullMarked;
