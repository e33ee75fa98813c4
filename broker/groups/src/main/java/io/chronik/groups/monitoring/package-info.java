/// The lag, the event timeline and the metrics of the groups that this node coordinates. All of it is kept in memory
/// only, and none of it affects a group.
///
/// Start reading at [GroupMonitor][io.chronik.groups.monitoring.GroupMonitor], which samples the groups, and at
/// [GroupEventRecorder][io.chronik.groups.monitoring.GroupEventRecorder], which observes their requests.
@NullMarked
package io.chronik.groups.monitoring;

import org.jspecify.annotations.NullMarked;
