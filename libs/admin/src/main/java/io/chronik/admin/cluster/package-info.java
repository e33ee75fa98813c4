/// Nodes, topics, the metadata quorum and their health, and draining a node. Most types pair a method that queries
/// the cluster with a pure computation. Start reading at [ClusterNodes] and [Health], or at [NodeDrainer].
@NullMarked
package io.chronik.admin.cluster;

import org.jspecify.annotations.NullMarked;
