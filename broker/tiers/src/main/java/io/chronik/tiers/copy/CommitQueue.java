package io.chronik.tiers.copy;

import io.chronik.base.Cap;
import io.chronik.base.Lane;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// Sends the changes of a node's partitions to the controller, one request at a time, so that they form batches. It
/// holds at most one change for each partition, and is owned by the copier's lane.
final class CommitQueue {
    /// The limit for a request, where a change and each of its open transactions count as one.
    private static final Cap MAX_ENTRIES = Cap.of("tiers.commit-entries", 1_000, 1);

    private final Lane lane;
    private final Function<CopyCommit, CompletableFuture<CopyCommit.Results>> controller;
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private boolean isSending;

    private record Waiting(
            CopyCommit.Change change, Consumer<CopyCommit.Result> onResult, Consumer<Throwable> onFailure) {}

    CommitQueue(Lane lane, Function<CopyCommit, CompletableFuture<CopyCommit.Results>> controller) {
        this.lane = lane;
        this.controller = controller;
    }

    /// Calls one of the two in a later event. After a failure, the change may still be committed.
    void add(CopyCommit.Change change, Consumer<CopyCommit.Result> onResult, Consumer<Throwable> onFailure) {
        waiting.add(new Waiting(change, onResult, onFailure));
        if (isSending) return;
        isSending = true;
        lane.execute(this::send);
    }

    private void send() {
        List<Waiting> batch = new ArrayList<>();
        for (int entries = 0; !MAX_ENTRIES.isReachedBy(entries) && !waiting.isEmpty(); ) {
            batch.add(waiting.remove());
            entries += 1 + batch.getLast().change.log().open().size();
        }
        isSending = !batch.isEmpty();
        if (!isSending) return;
        CopyCommit commit = new CopyCommit(batch.stream().map(Waiting::change).toList());
        var _ = CompletableFuture.completedFuture(commit)
                .thenCompose(controller)
                .whenComplete((response, failure) -> lane.execute(() -> {
                    for (int i = 0; i < batch.size(); i++) {
                        if (failure == null)
                            batch.get(i).onResult.accept(response.results().get(i));
                        else batch.get(i).onFailure.accept(failure);
                    }
                    send();
                }));
    }
}
