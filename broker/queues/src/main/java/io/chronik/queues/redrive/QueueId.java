package io.chronik.queues.redrive;

import org.apache.kafka.common.Uuid;

/// A share partition: a group, and a partition of a topic that it consumes.
record QueueId(String groupId, Uuid topicId, int partition) {}
