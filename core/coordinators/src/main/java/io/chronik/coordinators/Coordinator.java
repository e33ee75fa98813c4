package io.chronik.coordinators;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.ImageDelta;
import io.chronik.metadata.InternalTopics.InternalTopic;
import io.chronik.metadata.TopicImage;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.CoordinatorNotAvailableException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// One kind of coordinator on this node. It serves the state in those partitions of its internal topic that the
/// node leads. Its [CoordinatorShards] exist while the topic does, because they must know the partition count:
///
///     waiting --topic appears--> running --topic is deleted--> waiting        any --close--> closed
///
/// Nothing is built and no thread runs while the topic does not exist. The node reports elections and metadata
/// images. Any thread may call any method, and only [#close()] blocks.
///
/// Shards are unpublished before they are shut down, so that no election reaches them afterwards. Images are
/// applied on a separate thread, because shards may block on them. An election can arrive before the image that
/// contains its topic, and is kept until then.
public final class Coordinator<S extends CoordinatorShards> implements ElectionListener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Coordinator.class);
    private static final long CLOSE_TIMEOUT_S = 10;

    private final InternalTopic topic;
    private final CoordinatorThreads threads;
    private final Function<TopicImage, RunningCoordinator<S>> builder;
    private final ImageFeed images = new ImageFeed(this::follow, this::execute);

    /// Null while the topic does not exist. Written by the images' thread alone, under the lock.
    private volatile @Nullable RunningCoordinator<S> running;

    /// The shards of a deleted topic, which may still be shutting down.
    private volatile @Nullable RunningCoordinator<S> ending;

    // Guarded by this.
    private final SortedMap<Integer, Election> elections = new TreeMap<>();
    private CompletableFuture<Void> nextStart = new CompletableFuture<>();
    private boolean closed;

    private record Election(Uuid topicId, int leaderEpoch) {}

    /// `log` serves `topic` on this node; `builder` makes the shards each time that it is created. Starts nothing.
    public Coordinator(
            InternalTopic topic, CoordinatorLog log, CoordinatorThreads threads, Function<ShardPorts, S> builder) {
        this.topic = topic;
        this.threads = threads;
        this.builder = created -> RunningCoordinator.of(created, log, threads, builder);
    }

    public InternalTopic topic() {
        return topic;
    }

    // ---- Events from the node ----

    /// Cheap: the change is applied later, on the image thread.
    public void onImage(ImageDelta delta) {
        if (running == null && topicIn(delta.after()).isEmpty()) images.skipTo(delta.after());
        else images.add(delta);
    }

    /// The partition is loaded in the background; requests are answered COORDINATOR_LOAD_IN_PROGRESS until then.
    @Override
    public synchronized void onElection(Uuid topicId, int partition, int leaderEpoch) {
        boolean ledBefore = elections.put(partition, new Election(topicId, leaderEpoch)) != null;
        RunningCoordinator<S> now = running;
        if (now == null || closed) return;
        if (ledBefore) now.unload(partition);
        if (now.isOf(topicId)) now.load(partition, leaderEpoch);
    }

    /// Unloads the partition; waiting requests fail with NOT_COORDINATOR. A late resignation from an epoch before
    /// the current election is ignored.
    @Override
    public synchronized void onResignation(int partition, OptionalInt leaderEpoch) {
        Election elected = elections.get(partition);
        if (elected == null || (leaderEpoch.isPresent() && leaderEpoch.getAsInt() <= elected.leaderEpoch())) return;
        elections.remove(partition);
        RunningCoordinator<S> now = running;
        if (now != null && !closed) now.unload(partition);
    }

    /// Stops: requests that wait are answered NOT_COORDINATOR, later ones COORDINATOR_NOT_AVAILABLE. Idempotent.
    @Override
    public void close() {
        synchronized (this) {
            if (closed) return;
            closed = true;
        }
        threads.images().shutdown();
        RunningCoordinator<S> now = running;
        if (now != null) {
            now.whenEventsAreDone(threads.patienceMs()).join();
            now.shutdown();
        }
        if (ending != null) ending.shutdown();
        try {
            if (!threads.images().awaitTermination(CLOSE_TIMEOUT_S, TimeUnit.SECONDS)) {
                LOG.atWarn()
                        .addKeyValue("topic", topic.name())
                        .log("Coordinator closed while it was still applying metadata");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    // ---- State ----

    /// Throws `CoordinatorNotAvailableException` while the topic does not exist.
    public S shards() {
        return running().shards();
    }

    /// The partition that holds what is called `key`. Throws as [#shards()].
    public int partitionFor(String key) {
        return running().partitionFor(key);
    }

    private RunningCoordinator<S> running() {
        RunningCoordinator<S> now = running;
        if (now == null) throw new CoordinatorNotAvailableException(topic.name() + " does not exist yet");
        return now;
    }

    /// True while the topic exists and the shards are up.
    public boolean started() {
        return running != null;
    }

    /// Like [#started()] for the topic with that id, because another one may have had the name before.
    public boolean started(Uuid topicId) {
        RunningCoordinator<S> now = running;
        return now != null && now.isOf(topicId);
    }

    /// Completes when [#started()] becomes true.
    public CompletableFuture<Void> whenStarted() {
        return whenStarted(this::started);
    }

    /// Completes when [#started(Uuid)] becomes true, or when the shards of another topic come up: then it is time to
    /// look again which one exists.
    public CompletableFuture<Void> whenStarted(Uuid topicId) {
        return whenStarted(() -> started(topicId));
    }

    /// Whether it runs is asked under the lock, so that no start is missed in between.
    private synchronized CompletableFuture<Void> whenStarted(BooleanSupplier runs) {
        return runs.getAsBoolean() ? CompletableFuture.completedFuture(null) : nextStart.copy();
    }

    /// Completes when `partition` is in memory here, or its topic is deleted. Never, if this node does not come to lead
    /// it.
    public CompletableFuture<Void> whenLoaded(int partition) {
        RunningCoordinator<S> now = running;
        return now != null ? now.whenLoaded(partition) : whenStarted().thenCompose(_ -> whenLoaded(partition));
    }

    // ---- On the images' thread ----

    private synchronized void execute(Runnable work) {
        if (!closed) threads.images().execute(work);
    }

    private void follow(ClusterImage image) {
        Optional<TopicImage> present = topicIn(image);
        RunningCoordinator<S> now = running;
        if (now != null && present.filter(topic -> now.isOf(topic.id())).isEmpty()) end(now);
        if (running != null) running.shards().onImage(image);
        else present.ifPresent(created -> start(created, image));
    }

    private Optional<TopicImage> topicIn(ClusterImage image) {
        return image.topic(topic.name());
    }

    private void end(RunningCoordinator<S> outdated) {
        synchronized (this) {
            running = null;
            ending = outdated;
        }
        outdated.end(this::execute);
        LOG.atInfo().addKeyValue("topic", topic.name()).log("Coordinator stopped because its topic was deleted");
    }

    private void start(TopicImage created, ClusterImage image) {
        try {
            RunningCoordinator<S> fresh = builder.apply(created);
            fresh.shards().onImage(image);
            publish(fresh);
            LOG.atInfo()
                    .addKeyValue("topic", topic.name())
                    .addKeyValue("partitionCount", created.partitions().size())
                    .log("Coordinator is up");
        } catch (RuntimeException e) {
            LOG.atError()
                    .addKeyValue("topic", topic.name())
                    .setCause(e)
                    .log("Coordinator failed to start; retrying at the next metadata change");
        }
    }

    private void publish(RunningCoordinator<S> fresh) {
        CompletableFuture<Void> started;
        synchronized (this) {
            running = fresh;
            if (closed) fresh.shutdown();
            elections.forEach((partition, election) -> {
                if (fresh.isOf(election.topicId())) fresh.load(partition, election.leaderEpoch());
            });
            started = nextStart;
            nextStart = new CompletableFuture<>();
        }
        started.complete(null);
    }
}
