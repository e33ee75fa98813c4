package io.chronik.groups.coordinator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.util.timer.Timer;
import org.apache.kafka.server.util.timer.TimerTask;
import org.jspecify.annotations.Nullable;

/// The responses of one API that members wait for during a rebalance. Any thread.
///
/// Kafka's coordinator keeps one future for each member. It drops that future when the member sends the request
/// again, and drops all of them when a timer of the group fails. So each is also tracked here, and is completed
/// with the response to the member's later request, when its partition is unloaded, or when it times out.
final class PendingResponses<T> {
    /// Errors of what a request says: the member's request before it may still wait rightly.
    private static final Set<Errors> OF_ONE_REQUEST =
            Set.of(Errors.INVALID_SESSION_TIMEOUT, Errors.INCONSISTENT_GROUP_PROTOCOL, Errors.ILLEGAL_GENERATION);

    private final Timer timer;
    private final Function<T, Short> errorCode;
    private final UnaryOperator<T> copy;

    /// Guarded by this; each member's oldest first.
    private final Map<Asker, List<Pending>> pending = new HashMap<>();

    /// `memberId` is empty for who has none yet: any number of members may ask so.
    record Asker(
            int partition,
            String groupId,
            String memberId,
            @Nullable String instanceId) {}

    /// `copy`: an answer that several are given is one for each, because its version may change it.
    PendingResponses(Timer timer, Function<T, Short> errorCode, UnaryOperator<T> copy) {
        this.timer = timer;
        this.errorCode = errorCode;
        this.copy = copy;
    }

    /// What `request` comes to, or after `patienceMs` the answer that `refusal` makes of COORDINATOR_NOT_AVAILABLE.
    CompletableFuture<T> await(
            Asker asker, long patienceMs, Function<Errors, T> refusal, Supplier<CompletableFuture<T>> request) {
        Pending mine = new Pending(asker, patienceMs, refusal);
        add(mine);
        timer.add(mine);
        var _ = mine.answer.whenComplete((answer, _) -> end(mine, answer));
        try {
            var _ = request.get().whenComplete(mine::complete);
        } catch (Throwable e) { // Whatever a request makes the library throw is the answer to that request.
            mine.complete(null, e);
        }
        return mine.answer;
    }

    /// Answers all who wait in `partition` with `error`.
    void letGo(int partition, Errors error) {
        List<Pending> waiting = new ArrayList<>();
        synchronized (this) {
            pending.forEach((asker, theirs) -> {
                if (asker.partition() == partition) waiting.addAll(theirs);
            });
        }
        waiting.forEach(one -> one.refuse(error));
    }

    private synchronized void add(Pending one) {
        pending.computeIfAbsent(one.asker, _ -> new ArrayList<>(1)).add(one);
    }

    private void end(Pending ended, @Nullable T answer) {
        ended.cancel();
        List<Pending> before = remove(ended);
        boolean isTheirs = answer != null
                && !ended.asker.memberId().isEmpty()
                && !OF_ONE_REQUEST.contains(Errors.forCode(errorCode.apply(answer)));
        if (isTheirs) before.forEach(one -> one.complete(copy.apply(answer), null));
    }

    /// What the same asker has asked before and still waits for.
    private synchronized List<Pending> remove(Pending ended) {
        List<Pending> theirs = pending.getOrDefault(ended.asker, List.of());
        int place = theirs.indexOf(ended);
        if (place < 0) return List.of();
        List<Pending> before = List.copyOf(theirs.subList(0, place));
        theirs.remove(place);
        if (theirs.isEmpty()) pending.remove(ended.asker);
        return before;
    }

    private final class Pending extends TimerTask {
        private final Asker asker;
        private final Function<Errors, T> refusal;
        private final CompletableFuture<T> answer = new CompletableFuture<>();

        Pending(Asker asker, long patienceMs, Function<Errors, T> refusal) {
            super(patienceMs);
            this.asker = asker;
            this.refusal = refusal;
        }

        @Override
        public void run() {
            refuse(Errors.COORDINATOR_NOT_AVAILABLE);
        }

        void refuse(Errors error) {
            answer.complete(refusal.apply(error));
        }

        void complete(@Nullable T value, @Nullable Throwable failure) {
            if (failure == null) answer.complete(value);
            else answer.completeExceptionally(failure);
        }
    }
}
