/// What operators see of queues: the status of share partitions, metrics and health findings.
///
/// Only a partition's leader knows the state of its records, so [QueueStatusReader] gathers it from the leaders, where
/// [LedQueues] reads it from the runtime. [QueueStatusService] serves it to clients, and [QueueMonitor] to Prometheus.
/// [QueueStatusWiring] adds all this to a node.
@NullMarked
package io.chronik.queues.status;

import org.jspecify.annotations.NullMarked;
