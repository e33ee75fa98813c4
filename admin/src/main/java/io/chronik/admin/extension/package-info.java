/// Requests that Kafka's protocol has no API for, defined as plain records and carried over the connection and the
/// credentials that a client already has (ADR 0078).
///
/// Start reading at [Extension], then [ExtensionClient].
@NullMarked
package io.chronik.admin.extension;

import org.jspecify.annotations.NullMarked;
