/// The client of a link's source cluster (`docs/design/links.md`).
///
/// [SourceConfig][io.chronik.links.source.SourceConfig] turns a link's properties into a Kafka client configuration
/// that is safe to use inside a node. [SourceClient][io.chronik.links.source.SourceClient] sends raw requests, and
/// says why a broker cannot be reached. [SourceAdmin][io.chronik.links.source.SourceAdmin] builds an admin client on
/// the same connections. Nothing here logs, and no message contains a secret.
@NullMarked
package io.chronik.links.source;

import org.jspecify.annotations.NullMarked;
