/// The node's side of protocol extensions that are defined as records (`docs/design/features.md`). An
/// [ExtensionService] serves one to clients, authorized and audited, and a [PeerCall] to other nodes.
///
/// Start reading at [Extensions].
@NullMarked
package io.chronik.api.extension;

import org.jspecify.annotations.NullMarked;
