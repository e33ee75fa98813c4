package io.chronik.partitions.fetch;

import io.chronik.base.Lane;
import io.chronik.net.ClientRequest;
import io.chronik.partitions.api.records.RemoteWaits;
import io.chronik.partitions.fetch.PartitionReader.Outcome;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/// A consumer's fetch from its arrival to its response, like Kafka's delayed fetch. It reads immediately, and if
/// that yields too little, waits until a partition changes or the timeout expires. Nothing polls.
///
/// One attempt runs at a time. It begins on the connection's event loop, and moves to a disk reader if some of its
/// records are neither in memory nor in the page cache.
///
/// A fetch that has nothing because its records are being downloaded waits at least `remote.fetch.max.wait.ms`.
final class WaitingFetch {
    /// What all fetches share. `diskReaders` may block.
    record Context(Lane timers, Executor diskReaders, FetchResponder responder, RemoteWaits remoteWaits) {}

    private final Context context;
    private final ClientRequest request;
    private final Supplier<FetchTerms> currentTerms;
    private final FetchSession session;
    private final FetchSession.Turn turn;
    private final Runnable onEnd;
    private final long startMs;
    private final long deadlineMs;
    private FetchTerms terms;

    /// `onEnd` runs when the fetch no longer needs `session`, before the client can send the next one.
    /// `currentTerms` is asked again after each wait, because the ACLs may have changed.
    WaitingFetch(
            Context context,
            ClientRequest request,
            Supplier<FetchTerms> currentTerms,
            FetchSession session,
            FetchSession.Turn turn,
            Runnable onEnd) {
        this.context = context;
        this.request = request;
        this.currentTerms = currentTerms;
        this.terms = currentTerms.get();
        this.session = session;
        this.turn = turn;
        this.onEnd = onEnd;
        this.startMs = context.timers.nowMs();
        this.deadlineMs = startMs + (session.isEmpty() ? 0 : terms.maxWaitMs());
    }

    /// If this throws, the request fails with that exception.
    void attempt() {
        List<FetchedPartition> results;
        try {
            results = session.examine(turn, terms);
        } catch (RuntimeException broken) {
            onEnd.run();
            throw broken;
        }
        read(results, false);
    }

    private void read(List<FetchedPartition> results, boolean onDiskReader) {
        boolean due;
        long untilMs = deadlineMs;
        try {
            Outcome outcome = PartitionReader.readAll(results, terms, onDiskReader);
            if (outcome == Outcome.NEEDS_DISK) {
                context.diskReaders.execute(request.guarded(() -> read(results, true)));
                return;
            }
            if (outcome == Outcome.LOADING) untilMs = Math.max(untilMs, startMs + remoteWaitMs());
            due = outcome == Outcome.ENOUGH || context.timers.nowMs() >= untilMs || !session.isCurrent(turn);
            if (due && outcome == Outcome.LOADING && terms.neverWaits()) PartitionReader.failLoading(results);

        } catch (RuntimeException broken) {
            results.forEach(FetchedPartition::release);
            onEnd.run();
            throw broken;
        }
        if (due) {
            List<ReadAhead> next = ReadAhead.after(results, onDiskReader, terms.client(), context.timers::nowMs);
            List<FetchedPartition> partitions = session.complete(turn, results, terms);
            onEnd.run();
            context.responder.respond(request, session.id(), partitions);
            if (onDiskReader) next.forEach(ReadAhead::load);
            else if (!next.isEmpty()) context.diskReaders.execute(request.guarded(() -> next.forEach(ReadAhead::load)));
        } else {
            results.forEach(FetchedPartition::release);
            session.await(turn, untilMs, this::wakeUp);
        }
    }

    private long remoteWaitMs() {
        return Math.min(FetchLimits.MAX_WAIT_MS, context.remoteWaits.fetchMs().getAsLong());
    }

    private void wakeUp() {
        request.connection().eventLoop().execute(request.guarded(this::resume));
    }

    private void resume() {
        terms = currentTerms.get();
        attempt();
    }
}
