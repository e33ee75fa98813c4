package io.chronik.transactions.coordinator;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// The partitions that transactions write to: they take an end at once, unless they are held.
final class HeldMarkers implements MarkerWriter {
    /// Those that were written, in order.
    final List<End> ends = new ArrayList<>();

    private final List<CompletableFuture<Void>> waiting = new ArrayList<>();
    private boolean held;

    @Override
    public CompletableFuture<Void> write(End end) {
        ends.add(end);
        CompletableFuture<Void> answer = new CompletableFuture<>();
        waiting.add(answer);
        if (!held) answerAll();
        return answer;
    }

    void hold() {
        held = true;
    }

    void release() {
        held = false;
        answerAll();
    }

    /// The others are held on.
    void releaseFirst() {
        waiting.removeFirst().complete(null);
    }

    private void answerAll() {
        List<CompletableFuture<Void>> now = List.copyOf(waiting);
        waiting.clear();
        now.forEach(answer -> answer.complete(null));
    }
}
