/// How far each mirror partition is behind its source, and the metrics and health findings that follow from that.
///
/// A partition's leader keeps a [LagClock][io.chronik.links.progress.LagClock], and reports a
/// [PartitionProgress][io.chronik.links.progress.PartitionProgress].
@NullMarked
package io.chronik.links.progress;

import org.jspecify.annotations.NullMarked;
