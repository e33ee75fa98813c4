package io.chronik.quorum;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.source.ImageListener;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.function.Predicate;

/// The image of the committed metadata, and its listeners. Only the Raft thread changes it; any thread may read
/// [current][#current].
///
/// Listeners are notified on the *publisher*, a serial executor that never runs a task on the submitting thread,
/// because Raft must not wait for a listener. They see each change once and in order, slightly after `current`
/// shows it. Use [published][#published] to wait for them.
public final class AppliedImage {
    private final Executor publisher;
    private final Queue<Runnable> notifications = new ConcurrentLinkedQueue<>();
    /// Used on the publisher.
    private final List<ImageListener> listeners = new ArrayList<>();
    /// The futures that wait for a state. Used on the publisher.
    private final List<Awaited> awaited = new ArrayList<>();
    /// The image that the listeners have seen. Used on the publisher.
    private ClusterImage published = ClusterImage.EMPTY;

    private volatile ClusterImage current = ClusterImage.EMPTY;

    private record Awaited(Predicate<ClusterImage> state, CompletableFuture<Void> reached) {
        boolean isReached(ClusterImage published) {
            return state.test(published) && reached.complete(null);
        }
    }

    /// `publisher` must run tasks one at a time, and never on the submitting thread.
    public AppliedImage(Executor publisher) {
        this.publisher = publisher;
    }

    public ClusterImage current() {
        return current;
    }

    /// `listener` first gets the whole image as a delta from the empty one, then every later change.
    public void addListener(ImageListener listener) {
        publish(() -> {
            listeners.add(listener);
            listener.onImage(ImageDelta.whole(ClusterImage.EMPTY, published));
        });
    }

    /// Completes, on the publisher, when the listeners have seen everything that `current` shows now.
    public CompletableFuture<Void> published() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        publish(() -> done.complete(null));
        return done;
    }

    /// Completes, on the publisher, when the listeners have seen an image that satisfies `state`, which may be the
    /// case already.
    public CompletableFuture<Void> published(Predicate<ClusterImage> state) {
        Awaited one = new Awaited(state, new CompletableFuture<>());
        publish(() -> {
            if (!one.isReached(published)) awaited.add(one);
        });
        return one.reached;
    }

    /// Applies the committed entries up to `lastIndex`. `commands` excludes Raft's control records.
    public void apply(long lastIndex, List<Command> commands) {
        ImageDelta.Builder changes = new ImageDelta.Builder(current);
        commands.forEach(changes::apply);
        change(changes.at(lastIndex));
    }

    /// Replaces the image with a snapshot of the state at `lastIndex`.
    public void load(long lastIndex, Iterable<Command> snapshot) {
        ClusterImage loaded = ClusterImage.EMPTY;
        for (Command command : snapshot) loaded = loaded.apply(command);
        change(ImageDelta.whole(current, loaded.at(lastIndex)));
    }

    /// Updates `current` and queues the notification atomically, so that a caller who has seen the new image cannot
    /// queue a task ahead of the notification.
    private synchronized void change(ImageDelta delta) {
        current = delta.after();
        publish(() -> {
            published = delta.after();
            for (ImageListener listener : listeners) listener.onImage(delta);
            awaited.removeIf(one -> one.isReached(published));
        });
    }

    /// The queue defines the order, not the publisher, because two threads may submit at the same time.
    private synchronized void publish(Runnable event) {
        notifications.add(event);
        publisher.execute(() -> notifications.remove().run());
    }
}
