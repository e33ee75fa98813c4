/// The registry in which features say what they still need, and which deleters ask first
/// (`docs/design/retention.md`). Start at [io.chronik.partitions.holds.Holds].
@NullMarked
package io.chronik.partitions.holds;

import org.jspecify.annotations.NullMarked;
