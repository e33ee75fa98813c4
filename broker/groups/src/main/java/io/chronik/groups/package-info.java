/// Consumer groups and their committed offsets, as a feature of the node.
///
/// Start reading at [GroupsFeature][io.chronik.groups.GroupsFeature]. A request passes `api`, which validates it,
/// and `coordinator`, which runs Kafka's group coordinator on our log. `monitoring` keeps lag, events and metrics.
@NullMarked
package io.chronik.groups;

import org.jspecify.annotations.NullMarked;
