package io.chronik.groups.sharestate;

import org.apache.kafka.server.util.PartitionMetadataClient;

/// What Kafka's group coordinator asks outside itself, for share groups only.
public record SharePorts(SharePersister persister, PartitionMetadataClient endOffsets) {}
