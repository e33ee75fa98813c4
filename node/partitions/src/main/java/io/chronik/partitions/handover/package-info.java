/// How a node finds out that it cannot do its work (`docs/design/replication.md`). [SelfCheck] runs the
/// [DiskMonitor] and the [LinkMonitor], and reports their findings to the controller, which compares the
/// nodes and decides.
@NullMarked
package io.chronik.partitions.handover;

import org.jspecify.annotations.NullMarked;
