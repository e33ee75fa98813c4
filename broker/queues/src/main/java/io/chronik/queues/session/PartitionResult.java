package io.chronik.queues.session;

import io.chronik.queues.runtime.Delivery;
import io.chronik.queues.runtime.PartitionId;
import org.apache.kafka.common.requests.ApiError;

/// What a response says about one partition.
///
/// @param topic empty if the topic is unknown
/// @param acknowledged the outcome of its acknowledgements; NONE if it had none
public record PartitionResult(PartitionId id, String topic, ApiError acknowledged, Delivery delivery) {}
