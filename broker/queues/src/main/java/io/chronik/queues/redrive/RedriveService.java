package io.chronik.queues.redrive;

import static io.chronik.api.extension.ExtensionService.require;

import io.chronik.admin.redrive.RedriveRequest;
import io.chronik.admin.redrive.RedriveResponse;
import io.chronik.admin.redrive.RedriveResponse.Outcome;
import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.api.authorization.Permission;
import io.chronik.api.extension.ExtensionService;
import io.chronik.api.request.ErrorMapping;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.MetadataVersions;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.protocol.extension.Extension;
import io.chronik.queues.deadletter.DeadLetterReport;
import io.chronik.queues.partition.stored.LetterId;
import io.chronik.queues.redrive.LedgerRequest.Candidate;
import io.chronik.quorum.controller.MetadataService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.UnknownTopicIdException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;

/// Enters a client's dead letters in the ledger, on whichever node receives the request, and tells the leaders of
/// their share partitions.
record RedriveService(MetadataService metadata, LedgerTopic ledger, DeadLetterReport report)
        implements ExtensionService<RedriveRequest, RedriveResponse> {
    private static final int MAX_GROUP_CHARS = 1_000;
    private static final long WAKE_PATIENCE_MS = 3_000;
    private static final long WAKE_PAUSE_MS = 1_000;
    private static final int WAKE_ATTEMPTS = 5;

    @Override
    public Extension<RedriveRequest, RedriveResponse> extension() {
        return RedriveRequest.extension();
    }

    @Override
    public void authorize(RedriveRequest request, ClientPermissions permissions) {
        requirePermissions(request, permissions);
    }

    /// The group receives a dead letter as a record of the source topic, and anyone who can write to the dead-letter
    /// topic can make one up. So a redrive needs WRITE on the source topic.
    static void requirePermissions(RedriveRequest request, ClientPermissions permissions) {
        require(
                permissions,
                Permission.of(ResourceType.GROUP, AclOperation.READ).on(request.group()));
        require(
                permissions,
                Permission.of(ResourceType.TOPIC, AclOperation.READ).on(request.topic()));
        for (String source : sourceTopics(request))
            require(
                    permissions,
                    Permission.of(ResourceType.TOPIC, AclOperation.WRITE).on(source));
    }

    private static List<String> sourceTopics(RedriveRequest request) {
        return request.letters().stream()
                .map(RedriveRequest.Letter::sourceTopic)
                .distinct()
                .toList();
    }

    @Override
    public RedriveResponse handle(RedriveRequest request, ClientPermissions permissions) {
        ClusterImage image = metadata.image();
        MetadataVersions.require(image, MetadataVersions.QUEUES, "Redrive");
        check(request, image);
        LetterId logStart = new LetterId(request.topicId(), request.partition(), request.startOffset());
        List<Candidate> candidates = request.letters().stream()
                .map(letter -> new Candidate(
                        queueOf(request.group(), letter, image), logStart.at(letter.offset()), letter.isDuplicate()))
                .toList();
        if (candidates.isEmpty()) return new RedriveResponse(List.of());
        var asked = new LedgerRequest.Return(candidates, logStart, request.limit(), request.dryRun());
        if (request.dryRun() && !ledger.exists())
            return outcomesOf(new Ledger()
                    .decide(asked, new LetterLogs(image, _ -> Optional.empty()))
                    .response());
        await(ledger.create());
        RedriveResponse response = outcomesOf(await(ledger.send(asked)));
        if (request.dryRun()) return response;
        report.onRedriven(returnedCount(response));
        Supplier<CompletableFuture<?>> wake = () -> wake(candidates, metadata.image());
        if (ordersKeys(request.group(), image))
            awaitLeaders(wake, CompletableFuture.delayedExecutor(WAKE_PAUSE_MS, TimeUnit.MILLISECONDS));
        else {
            var _ = wake.get();
        }
        return response;
    }

    private static void check(RedriveRequest request, ClusterImage image) {
        boolean isValid = request.letters().size() <= RedriveRequest.MAX_LETTERS
                && request.limit() > 0
                && request.startOffset() >= 0
                && request.letters().stream().allMatch(letter -> letter.offset() >= request.startOffset());
        if (!isValid) {
            throw new InvalidRequestException("A redrive request needs a positive limit, and at most "
                    + RedriveRequest.MAX_LETTERS + " dead letters at or after its start offset.");
        }
        if (request.group().isEmpty() || request.group().length() > MAX_GROUP_CHARS)
            throw new InvalidRequestException("Redrive needs a group id of 1 to " + MAX_GROUP_CHARS + " characters.");
        TopicImage topic = image.topic(request.topic()).orElse(null);
        if (topic == null
                || !topic.id().equals(request.topicId())
                || request.partition() < 0
                || request.partition() >= topic.partitions().size()) {
            throw new UnknownTopicIdException("Partition " + request.partition() + " of the dead-letter topic "
                    + request.topic() + " does not exist, or the topic was created again.");
        }
    }

    private static QueueId queueOf(String group, RedriveRequest.Letter letter, ClusterImage image) {
        TopicPartition source = new TopicPartition(letter.sourceTopic(), letter.sourcePartition());
        if (image.partition(source).isEmpty())
            throw new UnknownTopicOrPartitionException("The source partition " + source + " does not exist.");
        Uuid topicId = image.topic(source.topic()).orElseThrow().id();
        return new QueueId(group, topicId, source.partition());
    }

    private static RedriveResponse outcomesOf(LedgerResponse response) {
        return new RedriveResponse(((LedgerResponse.Returned) response).outcomes());
    }

    private static int returnedCount(RedriveResponse response) {
        return Collections.frequency(response.outcomes(), Outcome.RETURNED);
    }

    private static boolean ordersKeys(String group, ClusterImage image) {
        return Boolean.parseBoolean(image.configOf(new ConfigResource(ConfigResource.Type.GROUP, group))
                .getOrDefault("chronik.share.key.order.enable", "")
                .strip());
    }

    /// Repeats `wake` until it reaches all leaders, so that no record that is produced after a successful response
    /// overtakes the letters.
    static void awaitLeaders(Supplier<CompletableFuture<?>> wake, Executor afterPause) {
        for (int attempt = 0; attempt < WAKE_ATTEMPTS; attempt++) {
            boolean isTold = CompletableFuture.runAsync(() -> {}, attempt == 0 ? Runnable::run : afterPause)
                    .thenCompose(_ -> wake.get().handle((_, failure) -> failure == null))
                    .join();
            if (isTold) return;
        }
        throw Errors.BROKER_NOT_AVAILABLE.exception(
                "The dead letters are redriven, but a leader of their topic does not"
                        + " know yet, so newer records may overtake them. See chronik health, and run the command again.");
    }

    /// A leader that misses this finds the letters at its next poll, and a new one before it delivers anything.
    private CompletableFuture<?> wake(List<Candidate> candidates, ClusterImage image) {
        Optional<LetterId> from = candidates.stream()
                .map(Candidate::letter)
                .min(Comparator.naturalOrder())
                .filter(_ -> MetadataVersions.finalized(image) >= MetadataVersions.WHOLE_QUEUES);
        Map<Integer, List<QueueId>> byLeader = new TreeMap<>();
        for (QueueId queue :
                candidates.stream().map(Candidate::queue).distinct().toList()) {
            image.partition(new TopicIdPartition(queue.topicId(), queue.partition(), null))
                    .filter(PartitionImage::hasLeader)
                    .ifPresent(partition -> byLeader.computeIfAbsent(partition.leader(), _ -> new ArrayList<>())
                            .add(queue));
        }
        return CompletableFuture.allOf(byLeader.entrySet().stream()
                        .map(led -> ledger.sendTo(led.getKey(), new LedgerRequest.Wake(led.getValue(), from))
                                .toCompletableFuture())
                        .toArray(CompletableFuture[]::new))
                .orTimeout(WAKE_PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    private static <T> T await(CompletionStage<T> step) {
        try {
            return step.toCompletableFuture().join();
        } catch (CompletionException e) {
            Errors error = ErrorMapping.of(e);
            if (error == Errors.NETWORK_EXCEPTION)
                throw error.exception("The leader of the redrive topic cannot be reached.");
            throw e.getCause() instanceof ApiException rejected ? rejected : e;
        }
    }

    @Override
    public List<AdminChange> changes(RedriveRequest request, short errorCode) {
        return request.dryRun() ? List.of() : List.of(change(request, errorCode));
    }

    @Override
    public List<AdminChange> changes(RedriveRequest request, RedriveResponse response) {
        int count = returnedCount(response);
        return request.dryRun() || count == 0
                ? List.of()
                : List.of(change(request, Errors.NONE.code()).with("records", count));
    }

    private static AdminChange change(RedriveRequest request, short errorCode) {
        return AdminChange.of("dead letters redriven", errorCode)
                .with("group", request.group())
                .with("topic", request.topic())
                .with("partition", request.partition())
                .with("sourceTopics", sourceTopics(request));
    }
}
