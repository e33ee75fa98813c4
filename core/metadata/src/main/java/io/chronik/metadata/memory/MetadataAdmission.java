package io.chronik.metadata.memory;

import io.chronik.base.MemoryKind;
import io.chronik.base.MemoryLimit;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.NodeImage;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.SecurityCommand;
import io.chronik.metadata.SecurityCommand.AddAcls;
import io.chronik.metadata.SecurityCommand.RemoveAcls;
import io.chronik.metadata.SecurityCommand.RemoveCredential;
import io.chronik.metadata.SecurityCommand.RemoveToken;
import io.chronik.metadata.SecurityCommand.SetCredential;
import io.chronik.metadata.SecurityCommand.SetQuotas;
import io.chronik.metadata.SecurityCommand.SetToken;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.security.DelegationToken;
import io.chronik.metadata.security.SecurityImage;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.jspecify.annotations.Nullable;

/// Admits the changes of one request against the memory limits. Each method either counts a change, so that later ones
/// of the request see it, or throws `PolicyViolationException` and counts nothing. A change that takes no additional
/// memory is always admitted, however far the metadata is over a limit.
public final class MetadataAdmission {
    /// A topic's configs may grow by this much into the reserve: enough to change its retention at the limit.
    private static final long SMALL_CONFIG_CHANGE_BYTES = 2_000;

    private static final int USUAL_SALT_BYTES = 64;

    private final ClusterImage image;
    private final MemoryLimits limits;
    private final Map<MemoryKind, MemoryLimit> knownLimits = new EnumMap<>(MemoryKind.class);
    /// Computed when first needed. Topics are counted without their replicas here.
    private final Map<MemoryKind, Long> used = new EnumMap<>(MemoryKind.class);
    private @Nullable Map<Integer, Long> replicaCounts;

    public MetadataAdmission(ClusterImage image, MemoryLimits limits) {
        this.image = image;
        this.limits = limits;
    }

    /// `other` is a further check, such as a quota. It runs when the topic fits, and nothing is counted if it throws.
    public void admitTopic(String name, List<PartitionImage> partitions, Map<String, String> configs, Runnable other) {
        String what = "Topic '" + name + "'";
        long configBytes = MetadataCosts.configs(new ConfigResource(ConfigResource.Type.TOPIC, name), configs);
        check(MemoryKind.CONFIGS, what, configBytes, 0);
        admitPartitions(what, MetadataCosts.topic(name), partitions, other);
        count(MemoryKind.CONFIGS, configBytes);
    }

    /// See [#admitTopic] for `other`.
    public void admitPartitions(String topic, List<PartitionImage> partitions, Runnable other) {
        admitPartitions("Adding partitions to topic '" + topic + "'", 0, partitions, other);
    }

    private void admitPartitions(String what, long topicBytes, List<PartitionImage> partitions, Runnable other) {
        Map<Integer, Long> after = new HashMap<>(replicaCounts());
        for (PartitionImage partition : partitions)
            partition.replicas().forEach(node -> after.merge(node, 1L, Long::sum));
        long sharedBytes = topicBytes + MetadataCosts.partitions(partitions.size());
        long mostBefore = MetadataCosts.max(replicaCounts().values());
        long moreReplicas = MetadataCosts.max(after.values()) - mostBefore;
        checkReplicas(what, mostBefore, sharedBytes + moreReplicas * MetadataCosts.REPLICA_BYTES);
        other.run();
        count(MemoryKind.TOPICS, sharedBytes);
        replicaCounts = after;
    }

    /// A partition is reassigned. Only the nodes that get a replica need room.
    public void admitMove(PartitionImage before, PartitionImage after) {
        List<Integer> gaining = after.replicas().stream()
                .filter(node -> !before.replicas().contains(node))
                .toList();
        for (int node : gaining) {
            checkReplicas(
                    "A replica on node " + node, replicaCounts().getOrDefault(node, 0L), MetadataCosts.REPLICA_BYTES);
        }
        gaining.forEach(node -> replicaCounts().merge(node, 1L, Long::sum));
    }

    /// The replicas of `node` are to be spread over the nodes that are not being drained, the emptiest first.
    public void admitDrain(int node) {
        List<Integer> remaining = image.nodes().values().stream()
                .filter(other -> other.id() != node && !other.draining())
                .map(NodeImage::id)
                .toList();
        long moving = 0;
        for (TopicImage topic : image.topicsById().values()) {
            for (PartitionImage partition : topic.partitions()) {
                long staying = partition.replicas().stream()
                        .filter(remaining::contains)
                        .count();
                moving += Math.min(partition.replicas().size(), remaining.size()) - staying;
            }
        }
        if (moving == 0) return;
        long present = MetadataCosts.sum(remaining, other -> replicaCounts().getOrDefault(other, 0L));
        checkReplicas(
                "On each remaining node, draining node " + node,
                present / remaining.size(),
                Math.ceilDiv(moving, remaining.size()) * MetadataCosts.REPLICA_BYTES);
    }

    public void admitConfigs(ConfigResource resource, Map<String, String> before, Map<String, String> after) {
        long bytes = MetadataCosts.configs(resource, after) - MetadataCosts.configs(resource, before);
        boolean small = resource.type() == ConfigResource.Type.TOPIC && bytes <= SMALL_CONFIG_CHANGE_BYTES;
        check(MemoryKind.CONFIGS, "This config change", bytes, small ? MemoryLimit.RESERVE : 0);
        count(MemoryKind.CONFIGS, bytes);
    }

    /// A link is created or altered. An existing one may grow into the reserve, so that its credentials can change.
    public void admitLink(Link link) {
        long before = image.links().link(link.name()).map(MetadataCosts::link).orElse(0L);
        long bytes = MetadataCosts.link(link) - before;
        check(MemoryKind.CONFIGS, "The link " + link.name(), bytes, before > 0 ? MemoryLimit.RESERVE : 0);
        count(MemoryKind.CONFIGS, bytes);
    }

    /// ACLs, credentials, quotas and tokens: all of `commands` or none, because half of a set of ACLs may allow more
    /// than was intended. No two of them may be about the same object.
    public void admitSecurity(List<Command> commands) {
        Map<MemoryKind, Long> growth = new EnumMap<>(MemoryKind.class);
        for (Command command : commands) {
            if (command instanceof SecurityCommand change) growth.merge(kindOf(change), growthOf(change), Long::sum);
        }
        growth.forEach((kind, bytes) -> check(kind, "This request", bytes, 0));
        growth.forEach(this::count);
    }

    private static MemoryKind kindOf(SecurityCommand command) {
        return switch (command) {
            case AddAcls _, RemoveAcls _ -> MemoryKind.ACLS;
            case SetCredential _,
                    RemoveCredential _,
                    SetQuotas _,
                    SecurityCommand.SetMembers _,
                    SecurityCommand.SetRevocation _ -> MemoryKind.USERS;
            case SetToken _, RemoveToken _, SecurityCommand.AddLogin _, SecurityCommand.RemoveLogin _ ->
                MemoryKind.TOKENS;
        };
    }

    private long growthOf(SecurityCommand command) {
        SecurityImage security = image.security();
        return switch (command) {
            case AddAcls add -> MetadataCosts.sum(add.acls(), MetadataCosts::acl);
            case SetCredential set -> {
                var before = security.credentialsOf(set.user());
                long bytes = MetadataCosts.credentials(set.user(), before.plus(set.mechanism(), set.keys()))
                        - MetadataCosts.credentials(set.user(), before);
                // A new password of an existing user, whose salt may be a few bytes longer.
                yield before.containsKey(set.mechanism()) && set.keys().salt().bytes().length <= USUAL_SALT_BYTES
                        ? 0
                        : bytes;
            }
            case SetQuotas set -> {
                var before = security.quotasOf(set.entity());
                yield MetadataCosts.quotas(
                                set.entity(), before.minusAll(set.removed()).plusAll(set.set()))
                        - MetadataCosts.quotas(set.entity(), before);
            }
            case SetToken(DelegationToken token) ->
                security.tokens().containsKey(token.id()) ? 0 : MetadataCosts.token(token);
            case SecurityCommand.SetMembers set -> MetadataCosts.members(set.group(), set.added());
            case SecurityCommand.AddLogin add -> MetadataCosts.login(add.login());
            case RemoveAcls _,
                    RemoveCredential _,
                    RemoveToken _,
                    SecurityCommand.RemoveLogin _,
                    SecurityCommand.SetRevocation _ -> 0;
        };
    }

    private void checkReplicas(String what, long replicaCount, long bytes) {
        long usedBytes = used(MemoryKind.TOPICS) + replicaCount * MetadataCosts.REPLICA_BYTES;
        if (usedBytes + bytes > limit(MemoryKind.TOPICS).bytes())
            throw reject(MemoryKind.TOPICS, what, bytes, usedBytes);
    }

    private void check(MemoryKind kind, String what, long bytes, double reserve) {
        if (bytes > 0 && used(kind) + bytes > (long) (limit(kind).bytes() * (1 + reserve)))
            throw reject(kind, what, bytes, used(kind));
    }

    private PolicyViolationException reject(MemoryKind kind, String what, long bytes, long usedBytes) {
        String message = limit(kind).rejection(what, bytes, usedBytes);
        limits.onRejected().accept(kind, message);
        return new PolicyViolationException(message);
    }

    private void count(MemoryKind kind, long bytes) {
        if (bytes != 0) used.put(kind, used(kind) + bytes);
    }

    private long used(MemoryKind kind) {
        return used.computeIfAbsent(
                kind,
                _ -> kind == MemoryKind.TOPICS ? MetadataCosts.topics(image) : MetadataCosts.usedBytes(kind, image));
    }

    private MemoryLimit limit(MemoryKind kind) {
        return knownLimits.computeIfAbsent(kind, _ -> limits.of(kind, image));
    }

    private Map<Integer, Long> replicaCounts() {
        if (replicaCounts == null) replicaCounts = MetadataCosts.replicaCounts(image);
        return replicaCounts;
    }
}
