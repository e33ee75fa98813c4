package io.chronik.queues.runtime;

import org.apache.kafka.common.Uuid;

/// A topic partition as share requests name it.
public record PartitionId(Uuid topicId, int partition) {}
