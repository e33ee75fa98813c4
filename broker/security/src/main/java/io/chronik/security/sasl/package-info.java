/// SASL authentication with SCRAM, PLAIN, OAUTHBEARER and delegation tokens. Kafka's own `SaslServer` classes
/// implement the mechanisms, each behind a [SaslMechanism]. No class that a setting names is ever loaded.
///
/// Start at [NodeAuthenticator]. It creates a [SaslAuthenticator] for each listener, which puts a
/// [SaslConnectionHandler] in front of each connection's requests.
@NullMarked
package io.chronik.security.sasl;

import org.jspecify.annotations.NullMarked;
