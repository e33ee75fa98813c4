package io.chronik.queues.redrive;

import io.chronik.admin.redrive.RedriveRequest;
import io.chronik.admin.redrive.RedriveResponse;
import io.chronik.api.extension.ExtensionService;
import io.chronik.api.history.ClusterLogs;
import io.chronik.api.history.LogFacts;
import io.chronik.base.MemoryKind;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.link.Mirror;
import io.chronik.net.ClientRequest;
import io.chronik.queues.deadletter.DeadLetters;
import io.chronik.queues.deadletter.KeptReads;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.server.feature.ClusterContext;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.server.share.SharePartitionKey;

/// Redrive on one node: the queues of the share partitions that it leads, the ledger if it leads that, and the
/// requests of clients and other nodes. Thread-safe.
public final class Redrives implements RedriveQueue.Factory {
    private static final long SWEEP_MS = 60_000;
    private static final long COUNT_PATIENCE_MS = 1_500;

    private final ClusterContext cluster;
    private final LedgerTopic topic;
    private final LedgerStore store;
    private final RedriveContext context;
    private final Map<QueueId, RedriveQueue> queues = new ConcurrentHashMap<>();

    public Redrives(ClusterContext cluster, DeadLetters deadLetters, KeptReads memory) {
        this.cluster = cluster;
        this.topic = new LedgerTopic(cluster, this::handle);
        this.store = new LedgerStore(
                topic::replica,
                () -> new LetterLogs(
                        cluster.metadata().image(),
                        id -> Optional.ofNullable(new ClusterLogs(cluster)
                                .facts(id.topicId(), List.of(id.partition()))
                                .get(id.partition()))),
                cluster.memory().pool(MemoryKind.GROUPS),
                cluster.node().clock());
        this.context = new RedriveContext(
                topic,
                deadLetters,
                letter -> partitionOf(letter, cluster.metadata().image()),
                id -> cluster.replicas()
                        .readOnly(id)
                        .flatMap(replica ->
                                LogFacts.ofLocalLog(cluster.metadata().image(), replica)),
                id -> cluster.metadata().image().links().mirror(id).map(Mirror::sourceTopicId),
                cluster.metadata()::image,
                memory);
        cluster.node().lanes().every(SWEEP_MS, () -> {
            if (topic.exists()) Thread.startVirtualThread(this::sweep);
        });
    }

    private static Optional<TopicIdPartition> partitionOf(LetterId letter, ClusterImage image) {
        Uuid topicId = image.trash().currentId(letter.topicId());
        return image.topic(topicId)
                .map(TopicImage::name)
                .or(() -> image.trash().topic(topicId).map(TrashedTopic::name))
                .map(name -> new TopicIdPartition(topicId, letter.partition(), name));
    }

    @Override
    public RedriveQueue open(RedriveQueue.Target target) {
        RedriveQueue queue = new RedriveQueue(context, target, closed -> queues.remove(target.id(), closed));
        queues.put(target.id(), queue);
        queue.poll(true);
        return queue;
    }

    public ExtensionService<RedriveRequest, RedriveResponse> service() {
        return new RedriveService(cluster.metadata(), topic, context.report());
    }

    /// For each dead-letter partition, the first offset that was redriven and is not finished, or `Long.MAX_VALUE`.
    public CompletableFuture<ToLongFunction<TopicIdPartition>> firstUnfinished() {
        return topic.send(new LedgerRequest.FindUnfinished())
                .toCompletableFuture()
                .thenApply(response -> {
                    TrashImage trash = cluster.metadata().image().trash();
                    Map<LetterId, Long> offsets = new HashMap<>();
                    for (LetterId letter : ((LedgerResponse.Unfinished) response).letters())
                        offsets.merge(
                                new LetterId(trash.currentId(letter.topicId()), letter.partition(), 0),
                                letter.offset(),
                                Math::min);
                    return id -> offsets.getOrDefault(new LetterId(id.topicId(), id.partition(), 0), Long.MAX_VALUE);
                });
    }

    /// Takes back the redriven jobs of a share partition whose state is about to be reset or deleted.
    public CompletableFuture<?> withdraw(SharePartitionKey key) {
        if (!context.pagesLetters()) return CompletableFuture.completedFuture(key);
        return topic.send(new LedgerRequest.Withdraw(new QueueId(key.groupId(), key.topicId(), key.partition())))
                .toCompletableFuture()
                .exceptionally(_ -> {
                    throw Errors.COORDINATOR_NOT_AVAILABLE.exception(
                            "Redriven records cannot be taken back while their ledger fails. See chronik health.");
                });
    }

    /// The unfinished letters of a group's share partitions. Empty before the upgrade is finalized.
    public CompletableFuture<Map<SharePartitionKey, Long>> count(String groupId) {
        if (!context.pagesLetters()) return CompletableFuture.completedFuture(Map.of());
        return topic.send(new LedgerRequest.Count(groupId))
                .toCompletableFuture()
                .thenApply(response -> ((LedgerResponse.Counted) response)
                        .queues().stream()
                                .collect(Collectors.toMap(
                                        one -> SharePartitionKey.getInstance(
                                                groupId,
                                                one.queue().topicId(),
                                                one.queue().partition()),
                                        LedgerResponse.QueueCount::unfinishedCount)))
                .orTimeout(COUNT_PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    /// Handles a request of another node. Blocks.
    public void onPeerRequest(ClientRequest request) {
        LedgerTopic.CALL.respond(request, this::handle);
    }

    private LedgerResponse handle(LedgerRequest request) {
        if (!(request instanceof LedgerRequest.Wake wake)) return store.handle(request);
        for (QueueId id : wake.queues()) {
            RedriveQueue queue = queues.get(id);
            if (queue != null) queue.wake(wake.from().orElse(LetterId.FIRST));
        }
        return new LedgerResponse.Woken();
    }

    private static boolean isGone(Uuid id, ClusterImage image) {
        return image.topic(id).isEmpty() && image.trash().topic(id).isEmpty();
    }

    /// The image is read for each topic, so that it is not older than the pages.
    private void sweep() {
        try {
            store.sweep(id -> isGone(id, cluster.metadata().image()), id -> {
                ClusterImage image = cluster.metadata().image();
                return isGone(image.trash().currentId(id), image);
            });
        } catch (ApiException busy) {
            // The next sweep tries again.
        }
    }
}
