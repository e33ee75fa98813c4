/// The registry in which features say what they still need, and which deleters ask first
/// (`docs/design/retention.md`). Start at [io.chronik.server.holds.Holds].
@NullMarked
package io.chronik.server.holds;

import org.jspecify.annotations.NullMarked;
