package io.chronik.registry.cluster;

import io.chronik.registry.cluster.PeerMessage.Decided;
import io.chronik.registry.cluster.PeerMessage.Read;
import io.chronik.registry.cluster.PeerMessage.Rejected;
import io.chronik.registry.cluster.PeerMessage.Unknown;
import io.chronik.registry.cluster.PeerMessage.Write;
import io.chronik.registry.cluster.PeerMessage.WriteResult;
import io.chronik.registry.state.LogRecord;
import io.chronik.registry.state.RegistryState;
import io.chronik.registry.store.LocalCopy;
import io.chronik.registry.store.RegistryUnavailableException;
import io.chronik.registry.store.Snapshot;
import io.chronik.registry.store.WaitDeadline;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Decides the changes of the registry on its leader, one after the other, on a thread of its own. Requests that
/// wait together form a group: each is decided against the result of the one before, and all wait for one commit.
///
/// It keeps no state between groups. Each begins from a log that is committed to its end and appends only in that
/// leader epoch, so no decision can rest on a stale state or on records that are later truncated. Thread-safe.
public final class RegistryWriter implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RegistryWriter.class);
    /// More waiting requests are rejected, and retried by the node that has the client.
    private static final int MAX_WAITING = 256;
    /// How long a group takes on more requests, and so delays the response to its first.
    private static final long GROUP_MS = 20;
    private static final long IDLE_S = 60;

    /// Decides one request. May be slow, because it parses and compares schemas.
    @FunctionalInterface
    public interface Decider {
        Proposal decide(Write write, RegistryState state);
    }

    /// @param after the state once `records` are applied
    public record Proposal(Decided result, List<LogRecord> records, RegistryState after) {}

    private record Pending(Write write, WaitDeadline deadline, CompletableFuture<WriteResult> result) {}

    private record Member(Pending pending, Decided decided) {}

    private final Supplier<LeaderEpoch> leadership;
    private final LocalCopy copy;
    private final Decider decider;
    private final BlockingQueue<Pending> waiting = new ArrayBlockingQueue<>(MAX_WAITING);
    /// One queued task is enough, because a task empties `waiting`. The thread ends when it is idle.
    private final ThreadPoolExecutor thread = new ThreadPoolExecutor(
            0,
            1,
            IDLE_S,
            TimeUnit.SECONDS,
            new ArrayBlockingQueue<>(1),
            Thread.ofPlatform().name("chronik-registry-writer").daemon().factory(),
            new ThreadPoolExecutor.DiscardPolicy());

    public RegistryWriter(RegistryTopic topic, Peers peers, LocalCopy copy, Decider decider) {
        this.leadership = () -> LeaderEpoch.current(topic, peers);
        this.copy = copy;
        this.decider = decider;
    }

    /// Does not block. A request whose timeout passes while it waits is not decided.
    CompletableFuture<WriteResult> submit(Write write) {
        Pending pending = new Pending(write, WaitDeadline.in(write.timeoutMs()), new CompletableFuture<>());
        if (thread.isShutdown()) {
            pending.result.complete(Rejected.of(RegistryUnavailableException.stopping()));
        } else if (waiting.offer(pending)) {
            thread.execute(this::drain);
        } else {
            pending.result.complete(new Rejected(
                    RegistryUnavailableException.TIMED_OUT, MAX_WAITING + " changes wait on its leader; try again"));
        }
        return pending.result;
    }

    private void drain() {
        for (Pending first = waiting.poll(); first != null; first = waiting.poll()) {
            try {
                LeaderEpoch leader = leadership.get();
                WaitDeadline deadline = first.deadline;
                leader.awaitCommit(deadline);
                runGroup(
                        leader,
                        copy.catchUp(
                                leader.topicId(),
                                offset -> leader.read(new Read(leader.topicId(), offset, false), deadline)),
                        first);
            } catch (RegistryUnavailableException unavailable) {
                first.result.complete(Rejected.of(unavailable));
            } catch (RuntimeException unreadable) {
                first.result.complete(failed(unreadable));
            }
        }
    }

    private void runGroup(LeaderEpoch leader, Snapshot base, Pending first) {
        List<Member> group = new ArrayList<>();
        Snapshot at = base;
        WaitDeadline admission = WaitDeadline.in(GROUP_MS);
        for (Pending next = first; next != null; next = admission.hasPassed() ? null : waiting.poll()) {
            at = decideAndAppend(leader, at, next, group);
        }
        try {
            if (at.endOffset() == base.endOffset()) {
                leader.confirm(WaitDeadline.ofRequest());
            } else {
                leader.awaitCommit(WaitDeadline.ofRequest());
                copy.publish(base, at);
            }
            group.forEach(member -> member.pending.result.complete(member.decided));
        } catch (RegistryUnavailableException failure) {
            group.forEach(member -> member.pending.result.complete(
                    member.decided.isChange()
                            ? new Unknown(String.valueOf(failure.getMessage()))
                            : Rejected.of(failure)));
        }
    }

    /// Returns the state after the request. A request that fails is completed, and does not join `group`.
    private Snapshot decideAndAppend(LeaderEpoch leader, Snapshot at, Pending pending, List<Member> group) {
        try {
            checkInTime(pending);
            Proposal proposal = decider.decide(pending.write, at.state());
            checkInTime(pending);
            Snapshot after = proposal.records.isEmpty()
                    ? at
                    : at.advancedTo(leader.append(proposal.records, System.currentTimeMillis()), proposal.after);
            group.add(new Member(pending, proposal.result));
            return after;
        } catch (RegistryUnavailableException unavailable) {
            pending.result.complete(Rejected.of(unavailable));
        } catch (RuntimeException | StackOverflowError bug) {
            pending.result.complete(failed(bug));
        }
        return at;
    }

    private static void checkInTime(Pending pending) {
        if (pending.deadline.hasPassed()) {
            throw new RegistryUnavailableException(
                    RegistryUnavailableException.TIMED_OUT, "its leader did not decide the change in time");
        }
    }

    private static Decided failed(Throwable failure) {
        LOG.atError().setCause(failure).log("a change of the schema registry failed");
        return new Decided(
                RegistryResponse.error(
                        RegistryUnavailableException.STORE_FAILED,
                        "The change failed; see the log of the schema registry's leader"),
                false,
                null);
    }

    /// Does not interrupt the thread, because that would close the log file that it may be writing.
    @Override
    public void close() {
        thread.shutdown();
    }
}
