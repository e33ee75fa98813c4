/// Requests that Kafka's protocol has no API for, defined as plain records and carried over the connection and the
/// credentials that a client already has (`docs/design/features.md`).
///
/// Start reading at [Extension], then [ExtensionClient].
@NullMarked
package io.chronik.protocol.extension;

import org.jspecify.annotations.NullMarked;
