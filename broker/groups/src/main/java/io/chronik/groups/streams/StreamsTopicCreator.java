package io.chronik.groups.streams;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.chronik.api.authorization.AdminChange;
import io.chronik.api.authorization.Caller;
import io.chronik.api.authorization.ClientPermissions;
import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientRequest;
import io.chronik.quorum.controller.ControllerRequests;
import io.chronik.quorum.controller.MetadataService;
import io.chronik.quorum.controller.Requester;
import io.chronik.server.authorization.TableNames;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/// Creates the repartition and changelog topics of streams groups on behalf of a member: with its permissions, against
/// its mutation quota, and under its name in the audit log. A heartbeat does not wait for the controller, so a failure
/// is reported by the following ones. Any thread.
public final class StreamsTopicCreator {
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(5);
    private static final int TIMEOUT_MS = 30_000;
    /// An attempt takes up to 3 KB.
    private static final int HEAP_BYTES_PER_GROUP = 128 << 10;

    private static final int MAX_NAMED_TOPICS = 3;
    private static final int MAX_REASON_CHARS = 500;

    private final MetadataService metadata;
    private final Function<Caller, ClientPermissions> permissions;
    private final BiFunction<Caller, AdminChange, CompletableFuture<Void>> audit;
    /// Beyond this the oldest attempt is forgotten, so its group tries again early.
    private final long maxGroups;
    /// The groups whose last attempt is running or has failed, oldest first. An entry may outlive its group, so the
    /// key is a hash of the group's id, which can have 32 KiB. Guarded by `this`.
    private final SequencedMap<UUID, Attempt> attempts = new LinkedHashMap<>();

    /// `failure` is that of the last attempt that has ended.
    private record Attempt(long startedNs, boolean running, Optional<String> failure) {}

    public StreamsTopicCreator(
            MetadataService metadata,
            Function<Caller, ClientPermissions> permissions,
            BiFunction<Caller, AdminChange, CompletableFuture<Void>> audit,
            long heapBytes) {
        this.maxGroups = heapBytes / HEAP_BYTES_PER_GROUP;
        this.metadata = metadata;
        this.permissions = permissions;
        this.audit = audit;
    }

    /// Starts to create `topics`, unless that is under way or has just failed. Returns what prevents it, if known.
    Optional<String> create(ClientRequest heartbeat, String groupId, List<CreatableTopic> topics) {
        ClusterImage image = metadata.image();
        List<CreatableTopic> missing = topics.stream()
                .filter(topic -> image.topic(topic.name()).isEmpty())
                .toList();
        if (missing.isEmpty()) return Optional.empty();
        Caller caller = Caller.of(heartbeat);
        ClientPermissions granted = permissions.apply(caller);
        List<String> denied = missing.stream()
                .map(CreatableTopic::name)
                .filter(name -> !granted.authorize(StreamsAuthorization.CREATE_TOPIC.on(name)))
                .toList();
        if (!denied.isEmpty()) return Optional.of("Unauthorized to CREATE on topics " + summary(denied) + ".");
        for (CreatableTopic topic : missing) {
            if (!topic.configs().stream()
                    .allMatch(config ->
                            TableNames.authorize(topic.name(), config.name(), config.value(), image, granted)))
                return Optional.of("Unauthorized to configure the topic " + topic.name() + ": " + TableNames.RULE);
        }
        UUID group = UUID.nameUUIDFromBytes(groupId.getBytes(UTF_8));
        if (begin(group, heartbeat.receivedNs())) {
            var _ = metadata.submit(ControllerRequests.CREATE_TOPICS, request(heartbeat, missing))
                    .whenComplete((response, failure) -> {
                        List<CreatableTopicResult> results =
                                failure == null ? List.copyOf(response.topics()) : failed(missing, failure);
                        end(group, results);
                        results.forEach(result -> audit(caller, groupId, result));
                    });
        }
        return failure(group);
    }

    private synchronized boolean begin(UUID group, long nowNs) {
        Attempt last = attempts.get(group);
        if (last != null && (last.running || nowNs - last.startedNs < RETRY_NS)) return false;
        attempts.putLast(group, new Attempt(nowNs, true, failure(group)));
        if (attempts.size() > maxGroups) attempts.pollFirstEntry();
        return true;
    }

    private synchronized void end(UUID group, List<CreatableTopicResult> results) {
        List<String> reasons = results.stream()
                .filter(result -> result.errorCode() != Errors.NONE.code()
                        && result.errorCode() != Errors.TOPIC_ALREADY_EXISTS.code())
                .map(result -> result.name() + " (" + reason(result) + ")")
                .toList();
        if (reasons.isEmpty()) attempts.remove(group);
        else
            attempts.computeIfPresent(
                    group,
                    (_, last) -> new Attempt(
                            last.startedNs, false, Optional.of("Creation failed: " + summary(reasons) + ".")));
    }

    private synchronized Optional<String> failure(UUID group) {
        return Optional.ofNullable(attempts.get(group)).flatMap(Attempt::failure);
    }

    /// At the latest version, a member that is over its mutation quota is rejected rather than delayed.
    private static CreateTopicsRequestData request(ClientRequest heartbeat, List<CreatableTopic> topics) {
        CreateTopicsRequestData request = new CreateTopicsRequestData().setTimeoutMs(TIMEOUT_MS);
        topics.forEach(topic -> request.topics().add(topic.duplicate()));
        Requester member = Requester.of(heartbeat);
        new Requester(member.principal(), member.clientId(), ApiKeys.CREATE_TOPICS.latestVersion()).writeTo(request);
        return request;
    }

    private static List<CreatableTopicResult> failed(List<CreatableTopic> topics, Throwable failure) {
        short errorCode = Errors.forException(failure).code();
        return topics.stream()
                .map(topic -> new CreatableTopicResult().setName(topic.name()).setErrorCode(errorCode))
                .toList();
    }

    private void audit(Caller caller, String groupId, CreatableTopicResult result) {
        Errors error = Errors.forCode(result.errorCode());
        if (error != Errors.NONE && !AdminChange.isUncertain(error)) return;
        var _ = audit.apply(
                caller,
                AdminChange.of("topic created", result.errorCode())
                        .with("topic", result.name())
                        .with("topicId", result.topicId())
                        .with("partitions", result.numPartitions())
                        .with("replicationFactor", result.replicationFactor())
                        .with("group", groupId));
    }

    private static String reason(CreatableTopicResult result) {
        String message = result.errorMessage();
        if (message == null || message.isEmpty())
            return Errors.forCode(result.errorCode()).message();
        return message.length() <= MAX_REASON_CHARS ? message : message.substring(0, MAX_REASON_CHARS) + "...";
    }

    private static String summary(List<String> items) {
        int named = Math.min(items.size(), MAX_NAMED_TOPICS);
        return String.join(", ", items.subList(0, named))
                + (named < items.size() ? " and " + (items.size() - named) + " more" : "");
    }
}
