package io.chronik.coordinators;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Delivers metadata images, on a separate thread, to a consumer that may block. Images that arrive meanwhile are
/// coalesced, except that a topic is never created and deleted unseen: a coordinator only cleans up after topics
/// that it has seen.
final class ImageFeed {
    private final Consumer<ClusterImage> follower;
    private final Executor thread;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile ClusterImage latest = ClusterImage.EMPTY;

    /// What the follower has had.
    private volatile ClusterImage seen = ClusterImage.EMPTY;

    /// Images that are not to be left out, the oldest first.
    private final Queue<ClusterImage> beforeDeletions = new ConcurrentLinkedQueue<>();

    ImageFeed(Consumer<ClusterImage> follower, Executor thread) {
        this.follower = follower;
        this.thread = thread;
    }

    void add(ImageDelta delta) {
        if (hidesATopic(delta)) beforeDeletions.add(delta.before());
        latest = delta.after();
        if (scheduled.compareAndSet(false, true)) thread.execute(this::catchUp);
    }

    /// The follower needs nothing of this one, nor of those before it that he has not had.
    void skipTo(ClusterImage image) {
        latest = image;
    }

    private boolean hidesATopic(ImageDelta delta) {
        ClusterImage known = seen;
        return delta.topics().stream()
                .anyMatch(id -> known.topic(id).isEmpty()
                        && delta.before().topic(id).isPresent()
                        && delta.after().topic(id).isEmpty());
    }

    private void catchUp() {
        scheduled.set(false);
        ClusterImage image = latest;
        // A newer one came after `image` was taken: it has its turn next time.
        while (isNotBehind(image, beforeDeletions.peek())) follow(beforeDeletions.remove());
        follow(image);
    }

    private static boolean isNotBehind(ClusterImage image, @Nullable ClusterImage next) {
        return next != null && next.appliedIndex() <= image.appliedIndex();
    }

    private void follow(ClusterImage image) {
        follower.accept(image);
        seen = image;
    }
}
