/// Parses the SASL configuration of each listener from `sasl.*` settings and JAAS files, as Kafka does. JAAS is
/// treated as data: no login module is loaded, and no message quotes a password.
///
/// Start reading at [SaslListeners].
@NullMarked
package io.chronik.host.config.sasl;

import org.jspecify.annotations.NullMarked;
