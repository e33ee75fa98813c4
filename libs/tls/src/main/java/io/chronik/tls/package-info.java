/// Loads keys and certificates, reloads them when they change, and builds the TLS contexts of all listeners with
/// BoringSSL or the JDK (`docs/design/security.md`). TLS belongs to the server, not to the security module,
/// because the internal listener and the HTTP port need it before the node has any metadata.
///
/// Start at [NodeTls]. Keys come either from files that Kafka's `ssl.*` settings name ([WatchedKeys]), or from the
/// cluster's dynamic settings ([ClusterTls], with [SelfRenewal]).
@NullMarked
package io.chronik.tls;

import org.jspecify.annotations.NullMarked;
