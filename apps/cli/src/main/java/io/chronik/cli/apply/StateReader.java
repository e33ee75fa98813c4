package io.chronik.cli.apply;

import static java.util.Objects.requireNonNull;

import io.chronik.admin.cluster.BrokerSettings;
import io.chronik.admin.cluster.ClusterNodes;
import io.chronik.admin.cluster.ConfigPages;
import io.chronik.admin.link.LinkClient;
import io.chronik.admin.link.MirrorOf;
import io.chronik.admin.security.UserAdmin;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.config.ApplyOwner;
import io.chronik.protocol.AdminResults;
import io.chronik.protocol.Failure;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.balancing.BalancingRequest;
import io.chronik.protocol.trash.TrashClient;
import io.chronik.protocol.trash.TrashResponse;
import io.chronik.security.acl.AuthorizationState;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Future;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.DescribeTopicsOptions;
import org.apache.kafka.clients.admin.ListConfigResourcesOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.PartitionReassignment;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.SecurityDisabledException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.errors.UnsupportedVersionException;

/// Reads what a cluster has. A named topic or group that the caller may not describe is an error.
final class StateReader {
    private final ClusterClients clients;
    private final Admin admin;

    StateReader(ClusterClients clients) {
        this.clients = clients;
        this.admin = clients.admin();
    }

    /// Sorted, and without internal topics.
    List<String> topicNames() {
        return AdminResults.await(admin.listTopics().names()).stream()
                .filter(name -> !InternalTopics.contains(name))
                .sorted()
                .toList();
    }

    /// The topics among `names` that exist.
    Map<String, TopicState> topics(Collection<String> names) {
        if (names.isEmpty()) return new HashMap<>();
        var moving = admin.listPartitionReassignments().reassignments();
        var described = admin.describeTopics(names).topicNameValues();
        Map<String, Integer> targets = ifAvailable(() -> clients.extensions()
                        .send(BalancingRequest.EXTENSION, new BalancingRequest.Describe())
                        .status()
                        .replicationFactors())
                .orElse(Map.of());
        Map<TopicPartition, PartitionReassignment> moves =
                ifAvailable(() -> AdminResults.await(moving)).orElse(Map.of());
        Map<String, TopicDescription> existing = new HashMap<>();
        described.forEach((name, response) -> ifExists(name, response).ifPresent(topic -> existing.put(name, topic)));
        Map<String, TopicState> topics = new TreeMap<>();
        storedConfigs(ConfigResource.Type.TOPIC, existing.keySet()).forEach((name, own) -> {
            TopicDescription topic = requireNonNull(existing.get(name));
            Optional<Integer> replicas = Optional.ofNullable(targets.get(name)).or(() -> replicas(topic, moves));
            Optional<String> owner =
                    Optional.ofNullable(own.get(ApplyOwner.SETTING)).filter(text -> !text.isEmpty());
            own.keySet().removeIf(OwnSettings::isOfOthers);
            topics.put(name, new TopicState(topic.partitions().size(), replicas, own, owner));
        });
        return topics;
    }

    Set<String> withUnreadableSettings(Collection<String> topics) {
        Set<String> denied = new TreeSet<>();
        admin.describeTopics(topics, new DescribeTopicsOptions().includeAuthorizedOperations(true))
                .topicNameValues()
                .forEach((name, response) -> ifExists(name, response)
                        .map(TopicDescription::authorizedOperations)
                        .filter(granted -> !granted.contains(AclOperation.DESCRIBE_CONFIGS))
                        .ifPresent(_ -> denied.add(name)));
        return denied;
    }

    private static Optional<Integer> replicas(
            TopicDescription topic, Map<TopicPartition, PartitionReassignment> moves) {
        Set<Integer> counts = new HashSet<>();
        for (TopicPartitionInfo partition : topic.partitions()) {
            PartitionReassignment move = moves.get(new TopicPartition(topic.name(), partition.partition()));
            counts.add(
                    move == null
                            ? partition.replicas().size()
                            : move.replicas().size() - move.removingReplicas().size());
        }
        return counts.size() == 1 ? Optional.of(counts.iterator().next()) : Optional.empty();
    }

    /// The own settings of those topics or groups that exist.
    Map<String, Map<String, String>> configs(ConfigResource.Type type, Collection<String> names) {
        var configs = storedConfigs(type, names);
        configs.values().forEach(own -> own.keySet().removeIf(OwnSettings::isOfOthers));
        return configs;
    }

    private Map<String, Map<String, String>> storedConfigs(ConfigResource.Type type, Collection<String> names) {
        if (names.isEmpty()) return Map.of();
        try (NodeClient client = new NodeClient(clients.properties())) {
            return ConfigPages.own(
                    client, AdminResults.await(admin.describeCluster().nodes()), type, names);
        }
    }

    /// False for Kafka, and while a node runs an earlier release, which would describe every topic as without an owner.
    ///
    /// @param existing the topics of this run that exist
    /// @param listed if there are none, the controller validates one of these with an owner
    boolean storesOwners(Set<String> existing, Set<String> listed) {
        if (!existing.isEmpty()) {
            try (NodeClient client = new NodeClient(clients.properties())) {
                var nodes = AdminResults.await(admin.describeCluster().nodes());
                return ConfigPages.isKnownToAll(
                        client, nodes, existing.iterator().next(), ApplyOwner.SETTING);
            }
        }
        List<NewTopic> probe = listed.stream()
                .limit(1)
                .map(name -> new NewTopic(name, 1, (short) 1).configs(Map.of(ApplyOwner.SETTING, "")))
                .toList();
        return AdminResults.errorOf(admin.createTopics(probe, new CreateTopicsOptions().validateOnly(true))
                        .all())
                .filter(InvalidConfigurationException.class::isInstance)
                .isEmpty();
    }

    /// For each of `names` that is in the trash, the topic that was deleted last.
    Map<String, TrashResponse.TrashEntry> trashed(Set<String> names) {
        TrashClient trash = new TrashClient(clients.extensions());
        if (names.isEmpty() || trash.status().isEmpty() || Collections.disjoint(trash.names(), names)) return Map.of();
        return trash.list().topics().stream()
                .filter(entry -> names.contains(entry.topic()))
                .collect(Collectors.toMap(TrashResponse.TrashEntry::topic, entry -> entry, (last, _) -> last));
    }

    List<String> configuredGroups() {
        var listed = admin.listConfigResources(Set.of(ConfigResource.Type.GROUP), new ListConfigResourcesOptions());
        return AdminResults.await(listed.all()).stream()
                .map(ConfigResource::name)
                .toList();
    }

    Set<String> mirrors() {
        try (LinkClient links = new LinkClient(clients.properties())) {
            return MirrorOf.topics(links::list).keySet();
        }
    }

    /// Empty if deleted topics go to the trash.
    Optional<String> whyNoTrash() {
        return new TrashClient(clients.extensions())
                .status()
                .map(TrashResponse.TrashStatus::disabledReason)
                .orElse(Optional.of("This broker has none."));
    }

    AccessState access() {
        var described = admin.describeAcls(AclBindingFilter.ANY).values();
        boolean storesAcls = AdminResults.errorOf(described)
                .filter(SecurityDisabledException.class::isInstance)
                .isEmpty();
        Collection<AclBinding> acls = storesAcls ? AdminResults.await(described) : List.of();
        Map<String, List<ScramMechanism>> users = new TreeMap<>();
        UserAdmin.all(admin)
                .forEach(user -> users.put(
                        user.name(),
                        user.credentialInfos().stream()
                                .map(ScramCredentialInfo::mechanism)
                                .sorted()
                                .toList()));

        return new AccessState(
                storesAcls,
                AuthorizationState.of(nodeSettings(), acls, !users.isEmpty()).policy(),
                users,
                clients.identities().directory(),
                clients.identities().findIdentity(Optional.empty()));
    }

    /// Empty if the caller may not read them.
    Map<String, String> nodeSettings() {
        return ifAvailable(() -> BrokerSettings.of(
                        admin, ClusterNodes.of(admin).preferredNode().id()))
                .orElse(Map.of());
    }

    /// Empty if the broker lacks the request, or denies it.
    static <T> Optional<T> ifAvailable(Supplier<T> request) {
        try {
            return Optional.of(request.get());
        } catch (Failure e) {
            if (e.getCause() instanceof UnsupportedVersionException || e.getCause() instanceof AuthorizationException)
                return Optional.empty();
            throw e;
        }
    }

    private static Optional<TopicDescription> ifExists(String name, Future<TopicDescription> response) {
        Throwable error = AdminResults.errorOf(response).orElse(null);
        if (error instanceof UnknownTopicOrPartitionException) return Optional.empty();
        if (error != null)
            throw new Failure("cannot describe topic " + name + ": " + AdminResults.reason(error), error);
        return Optional.of(AdminResults.await(response));
    }
}
