/// Logins by SASL: what a connection says before it may ask for anything. Kafka's own SaslServer classes speak the
/// mechanisms, each behind one [Mechanism]; no class that a setting names is ever loaded. Start at [SaslAuthenticator],
/// which
/// stands before the requests of a listener's connections, one [SaslConnectionHandler] each.
@NullMarked
package io.chronik.security.sasl;

import org.jspecify.annotations.NullMarked;
