/// Builds the parts of a node and connects them, one class for each phase of the start. Nothing here decides anything
/// about records or metadata.
///
/// Start reading at `io.chronik.server.Node`, which runs the phases in order.
@NullMarked
package io.chronik.server.wiring;

import org.jspecify.annotations.NullMarked;
