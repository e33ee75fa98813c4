package io.chronik.transactions.coordinator;

import io.chronik.base.Lane;
import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryPool;
import io.chronik.coordinators.CoordinatorLog;
import io.chronik.coordinators.CoordinatorThreads;
import io.chronik.coordinators.LaneEvents;
import io.chronik.coordinators.LaneExecutor;
import io.chronik.coordinators.RuntimeThreads;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/// [Transactions] without a thread: everything that has one in production runs on lanes, and time is the lanes'.
public final class LaneTransactions {
    private LaneTransactions() {}

    /// `lanes` makes a lane; all of them, and `threads`, have one clock. An append to `log` may not wait for one of
    /// these.
    public static Transactions on(
            TransactionSettings settings,
            CoordinatorLog log,
            ProducerIds ids,
            MarkerWriter markers,
            IntSupplier version,
            Supplier<Lane> lanes,
            CoordinatorThreads threads) {
        return new Transactions(
                settings,
                log,
                new TransactionShards.Services(
                        ids, markers, version, TransactionMeter.NONE, MemoryPool.unlimited(MemoryKind.TRANSACTIONS)),
                threads,
                _ -> new RuntimeThreads(_ -> new LaneEvents(lanes), new LaneExecutor(lanes.get())));
    }
}
