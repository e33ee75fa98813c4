package io.chronik.queues.runtime;

import io.chronik.base.Lane;
import io.chronik.base.MemoryPool;
import io.chronik.partitions.api.records.PartitionLookup;
import io.chronik.queues.deadletter.KeptReads;
import io.chronik.queues.deadletter.Outbox;
import io.chronik.queues.redrive.RedriveQueue;
import io.chronik.queues.state.StateStore;
import io.chronik.replication.WallClock;
import java.util.concurrent.Executor;
import java.util.function.Function;

/// Everything that share partitions use of their node. The simulator passes its own.
///
/// @param lanes creates a lane with the given name
/// @param diskReaders may block on the disk
/// @param idleMs a share partition that has not been used for so long is unloaded
public record RuntimeContext(
        Function<String, Lane> lanes,
        Executor diskReaders,
        WallClock clock,
        PartitionLookup partitions,
        QueueConfig.Source configs,
        StateStore store,
        Outbox.Factory deadLetters,
        RedriveQueue.Factory redrives,
        MemoryPool memory,
        KeptReads reads,
        long idleMs) {}
