/// The node's side of protocol extensions that are defined as records (`docs/design/features.md`). An
/// [ExtensionService] serves one to clients, authorized and audited. A [ControllerDecision] changes the
/// metadata, from any node.
///
/// Start reading at [Extensions].
@NullMarked
package io.chronik.server.extension;

import org.jspecify.annotations.NullMarked;
