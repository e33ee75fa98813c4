/// Decides what a restore writes to the metadata. Pure: a backup point and the current image go in, and commands come
/// out. [TopicPlanner] plans one topic, [TopicCreation] places it, and [ClusterPlanner] restores a whole cluster in
/// steps.
@NullMarked
package io.chronik.tiers.restore.plan;

import org.jspecify.annotations.NullMarked;
