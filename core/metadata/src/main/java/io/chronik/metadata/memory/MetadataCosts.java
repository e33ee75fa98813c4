package io.chronik.metadata.memory;

import io.chronik.base.MemoryKind;
import io.chronik.base.Principals;
import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.TrashImage;
import io.chronik.metadata.TrashedTopic;
import io.chronik.metadata.collect.TrackedMap;
import io.chronik.metadata.link.Link;
import io.chronik.metadata.security.DelegationToken;
import io.chronik.metadata.security.Login;
import io.chronik.metadata.security.ScramKeys;
import io.chronik.metadata.security.SecurityImage;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongBiFunction;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.jspecify.annotations.Nullable;
import org.pcollections.PMap;

/// Estimates of the heap that each part of the metadata takes on a node, with everything that the node derives from it.
/// They are rounded up from what `testing/integration-tests/limits.sh` measures. A character counts as two bytes, which
/// it takes in a string that is not Latin-1.
public final class MetadataCosts {
    /// The kinds that are metadata, and so the controller's to admit.
    public static final Set<MemoryKind> KINDS =
            Set.of(MemoryKind.TOPICS, MemoryKind.CONFIGS, MemoryKind.ACLS, MemoryKind.USERS, MemoryKind.TOKENS);

    /// The cost of a topic on every node.
    private static final long TOPIC_BYTES = 1_500;
    /// The cost of a partition on every node: in the image, and in the group coordinator's copy of it.
    private static final long PARTITION_BYTES = 500;
    /// The cost on a node that has a replica: an open log that has been written to, with its first producer. Empty
    /// replicas count the same, because a write to an existing partition is never rejected for lack of memory.
    static final long REPLICA_BYTES = 5_000;

    private static final long CLOSED_LOG_BYTES = 1_000;
    private static final long OUTCOME_BYTES = 150;
    private static final long TOPIC_CONFIGS_BYTES = 300;
    /// The group coordinator keeps every setting of a group that has one of its own.
    private static final long GROUP_CONFIGS_BYTES = 3_000;
    private static final long CONFIG_BYTES = 200;
    /// A list of throttled replicas is also kept as a set of numbers.
    private static final long THROTTLED_CHARACTER_BYTES = 16;
    private static final long ACL_BYTES = 800;
    private static final long CREDENTIAL_BYTES = 700;
    private static final long QUOTA_ENTITY_BYTES = 600;
    private static final long QUOTA_BYTES = 300;
    private static final long TOKEN_BYTES = 400;
    private static final long PRINCIPAL_BYTES = 130;
    private static final long MEMBER_BYTES = 200;
    private static final long CLAIMED_GROUP_BYTES = 90;
    private static final long LOGIN_BYTES = 1_200;
    /// The cost of a link, with room for the problems that it reports.
    private static final long LINK_BYTES = 50_000;
    private static final long MIRROR_BYTES = 500;
    private static final long TRACKED_ACL_BYTES = 400;

    // Constants, because a TrackedMap knows its sum by the function's identity.
    @SuppressWarnings("UnnecessaryLambda")
    private static final ToLongBiFunction<Uuid, TopicImage> TOPIC_COST =
            (_, topic) -> topic(topic.name()) + partitions(topic.partitions().size());

    private static final ToLongBiFunction<ConfigResource, PMap<String, String>> CONFIGS_COST = MetadataCosts::configs;

    private MetadataCosts() {}

    /// What `kind` takes on the node where it takes most; 0 for a kind that is not metadata. Visits each object,
    /// except for topics and configs.
    public static long usedBytes(MemoryKind kind, ClusterImage image) {
        SecurityImage security = image.security();
        return switch (kind) {
            case TOPICS ->
                topics(image) + REPLICA_BYTES * max(replicaCounts(image).values());
            case CONFIGS ->
                TrackedMap.of(image.configs()).sum(CONFIGS_COST)
                        + sum(image.links().links().values(), MetadataCosts::link);
            case ACLS ->
                sum(security.acls(), MetadataCosts::acl)
                        + sum(
                                image.links().syncs().values(),
                                sync -> TRACKED_ACL_BYTES * sync.acls().size())
                        + sum(
                                image.links().access().values(),
                                shared -> TRACKED_ACL_BYTES * shared.entries().size());
            case USERS ->
                sum(security.credentials().entrySet(), user -> credentials(user.getKey(), user.getValue()))
                        + sum(security.quotas().entrySet(), entry -> quotas(entry.getKey(), entry.getValue()))
                        + sum(
                                security.accounts().groups().entrySet(),
                                group -> members(group.getKey(), group.getValue()))
                        + sum(security.accounts().revocations().keySet(), user -> MEMBER_BYTES + text(user))
                        + sum(security.accounts().spellings().keySet(), user -> MEMBER_BYTES + text(user));
            case TOKENS ->
                sum(security.tokens().values(), MetadataCosts::token)
                        + sum(security.logins().values(), MetadataCosts::login);
            case GROUPS, TRANSACTIONS, SCHEMAS, PRODUCERS, QUEUES, CLIENTS, FETCH_SESSIONS, INDEXES -> 0;
        };
    }

    /// The cost of the topics without their replicas.
    static long topics(ClusterImage image) {
        return TrackedMap.of(image.topicsById()).sum(TOPIC_COST)
                + sum(image.links().mirrors().values(), mirror -> MIRROR_BYTES + text(mirror.topic()));
    }

    /// A topic in the trash has no open log. A node keeps only a summary of each closed one.
    public static long trashed(TrashedTopic topic, TrashImage trash) {
        return topic(topic.name())
                + (PARTITION_BYTES + CLOSED_LOG_BYTES) * topic.partitions().size()
                + configs(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()), topic.configs())
                + sum(
                        trash.deletionsOf(topic.id()),
                        one -> OUTCOME_BYTES * one.outcomes().size());
    }

    /// The counts by node id.
    static Map<Integer, Long> replicaCounts(ClusterImage image) {
        Map<Integer, Long> counts = new HashMap<>();
        image.replicas().byNode().forEach((node, replicas) -> counts.put(node, replicas.total()));
        return counts;
    }

    static long topic(String name) {
        return TOPIC_BYTES + text(name);
    }

    static long partitions(int count) {
        return PARTITION_BYTES * count;
    }

    /// The configs of nodes are free: their number is bounded, and an operator needs them to raise a limit.
    static long configs(ConfigResource resource, Map<String, String> configs) {
        if (configs.isEmpty() || resource.type() == ConfigResource.Type.BROKER) return 0;
        long bytes = resource.type() == ConfigResource.Type.GROUP ? GROUP_CONFIGS_BYTES : TOPIC_CONFIGS_BYTES;
        return bytes + text(resource.name()) + sum(configs.entrySet(), one -> config(one.getKey(), one.getValue()));
    }

    private static long config(String name, String value) {
        boolean throttled = name.endsWith(".throttled.replicas");
        return CONFIG_BYTES + name.length() + (throttled ? THROTTLED_CHARACTER_BYTES * value.length() : text(value));
    }

    static long link(Link link) {
        return LINK_BYTES
                + text(link.source().bootstrapServers())
                + sum(link.source().properties().values(), value -> CONFIG_BYTES + value.bytes().length)
                + sum(link.topics(), pattern -> CONFIG_BYTES + text(pattern))
                + sum(link.excludedTopics(), pattern -> CONFIG_BYTES + text(pattern));
    }

    static long acl(AclBinding acl) {
        return ACL_BYTES
                + text(acl.pattern().name())
                + text(acl.entry().principal())
                + text(acl.entry().host());
    }

    static long credentials(String user, Map<ScramMechanism, ScramKeys> credentials) {
        return sum(
                credentials.values(),
                keys -> CREDENTIAL_BYTES + text(user) + keys.salt().bytes().length);
    }

    static long quotas(ClientQuotaEntity entity, Map<String, Double> quotas) {
        if (quotas.isEmpty()) return 0;
        return QUOTA_ENTITY_BYTES
                + QUOTA_BYTES * quotas.size()
                + sum(entity.entries().values(), MetadataCosts::text);
    }

    static long token(DelegationToken token) {
        return TOKEN_BYTES
                + principal(token.owner())
                + principal(token.requester())
                + sum(token.renewers(), MetadataCosts::principal)
                + claimed(token.groups());
    }

    static long login(Login login) {
        return LOGIN_BYTES + principal(login.user()) + claimed(Principals.groups(login.user()));
    }

    static long members(String group, Collection<String> members) {
        return members.isEmpty() ? 0 : MEMBER_BYTES + text(group) + sum(members, user -> MEMBER_BYTES + text(user));
    }

    private static long claimed(Collection<String> groups) {
        return sum(groups, group -> CLAIMED_GROUP_BYTES + text(group));
    }

    private static long principal(KafkaPrincipal principal) {
        return PRINCIPAL_BYTES + text(principal.getPrincipalType()) + text(principal.getName());
    }

    private static long text(@Nullable String text) {
        return text == null ? 0 : 2L * text.length();
    }

    static long max(Collection<Long> numbers) {
        return numbers.isEmpty() ? 0 : Collections.max(numbers);
    }

    static <T> long sum(Iterable<T> items, ToLongFunction<T> bytes) {
        long sum = 0;
        for (T item : items) sum += bytes.applyAsLong(item);
        return sum;
    }
}
