/// The handlers that describe the cluster from the metadata image (Metadata, DescribeCluster,
/// DescribeTopicPartitions), and those that submit administrative requests to the controller. Relies on
/// `quorum.controller`.
///
/// Start reading at [MetadataHandler], or at [ControllerHandlers] for requests that change metadata.
/// [LibrdkafkaMetadataHandler] adapts Metadata to the way in which librdkafka fails over.
@NullMarked
package io.chronik.partitions.api.cluster;

import org.jspecify.annotations.NullMarked;
