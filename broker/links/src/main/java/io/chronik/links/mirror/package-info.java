/// The decisions that copy one partition from a link's source (`docs/design/links.md`): where to fetch, what
/// a response means, and when to stop. They use no network, thread or clock of their own, so the simulator
/// runs them unchanged.
///
/// Start at [io.chronik.links.mirror.PartitionMirror]. It keeps nothing that a new leader could not read from the
/// partition's log.
@NullMarked
package io.chronik.links.mirror;

import org.jspecify.annotations.NullMarked;
