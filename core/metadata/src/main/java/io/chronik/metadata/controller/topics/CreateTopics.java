package io.chronik.metadata.controller.topics;

import io.chronik.metadata.ClusterImage;
import io.chronik.metadata.Command;
import io.chronik.metadata.ImageSnapshot;
import io.chronik.metadata.InternalTopics;
import io.chronik.metadata.PartitionImage;
import io.chronik.metadata.TopicImage;
import io.chronik.metadata.config.ConfigCatalog;
import io.chronik.metadata.config.EffectiveSetting;
import io.chronik.metadata.controller.ControllerSettings;
import io.chronik.metadata.controller.Decision;
import io.chronik.metadata.controller.Members;
import io.chronik.metadata.controller.configs.ConfigValueCheck;
import io.chronik.metadata.controller.configs.SchemaValidationCheck;
import io.chronik.metadata.controller.configs.TieringCheck;
import io.chronik.metadata.controller.configs.TrashSettings;
import io.chronik.metadata.memory.MetadataAdmission;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.InvalidPartitionsException;
import org.apache.kafka.common.errors.InvalidReplicaAssignmentException;
import org.apache.kafka.common.errors.InvalidReplicationFactorException;
import org.apache.kafka.common.errors.InvalidRequestException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableReplicaAssignment;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopicConfig;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ApiError;

/// CreateTopics. Each topic of a request succeeds or fails independently, and sees the ones before it.
public final class CreateTopics {
    /// The limit for all topics of one request together, as in Kafka.
    public static final int MAX_PARTITIONS_PER_REQUEST = 10_000;

    private static final int DEFAULT = -1;

    private final ControllerSettings settings;
    private final ConfigCatalog catalog;
    private final Map<String, String> namesByCollision;
    private final List<Command> commands = new ArrayList<>();
    private final PartitionMutationQuota quota;
    private final MetadataAdmission admission;
    /// Topics with the same inputs share one list, or the response to a large request would take many megabytes.
    private final Map<ConfigInputs, List<CreatableTopicConfigs>> describedConfigs = new HashMap<>();
    private ClusterImage image;

    /// All that the effective configs of two topics can differ by.
    private record ConfigInputs(Map<String, String> own, int replicationFactor) {}

    private CreateTopics(
            ClusterImage image, ControllerSettings settings, ConfigCatalog catalog, PartitionMutationQuota quota) {
        this.image = image;
        this.quota = quota;
        this.admission = new MetadataAdmission(image, settings.memory());
        this.settings = settings;
        this.catalog = catalog;
        this.namesByCollision = new HashMap<>();
    }

    /// Replica placement is derived from the new topics' `ids`. A topic that an earlier attempt of the same request
    /// created is reported as created.
    ///
    /// @throws PolicyViolationException if the request has too many partitions in total
    public static Decision<CreateTopicsResponseData> decide(
            CreateTopicsRequestData request,
            ClusterImage image,
            ControllerSettings settings,
            ConfigCatalog catalog,
            TopicIds ids,
            PartitionMutationQuota quota) {
        return new CreateTopics(image, settings, catalog, quota).decide(request, ids);
    }

    private Decision<CreateTopicsResponseData> decide(CreateTopicsRequestData request, TopicIds ids) {
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        if (totalPartitions(request) > MAX_PARTITIONS_PER_REQUEST)
            throw new PolicyViolationException(
                    "More than " + MAX_PARTITIONS_PER_REQUEST + " partitions in one request.");
        indexCollisions(request);
        Set<String> repeated = repeated(request.topics().stream().map(CreatableTopic::name));
        for (String name : repeated) {
            response.topics().add(failed(name, new InvalidRequestException("Duplicate topic name.")));
        }
        for (CreatableTopic topic : request.topics()) {
            if (repeated.contains(topic.name())) continue;
            try {
                response.topics().add(create(topic, ids));
            } catch (ApiException rejected) {
                response.topics().add(failed(topic.name(), rejected));
            }
        }
        return new Decision<>(request.validateOnly() ? List.of() : commands, response);
    }

    private CreatableTopicResult create(CreatableTopic topic, TopicIds ids) {
        Optional<TopicImage> before = image.topic(topic.name()).filter(made -> ids.gave(topic.name(), made.id()));
        if (before.isPresent()) return created(before.get());
        checkName(topic.name());
        Uuid id = ids.next(topic.name());
        SortedMap<String, String> configs = configs(topic);
        List<PartitionImage> partitions = partitions(topic, id);
        Runnable takeQuota = () -> quota.take(partitions.size());
        if (isCoordinatorTopic(topic.name(), partitions.size())) takeQuota.run();
        else admission.admitTopic(topic.name(), partitions, configs, takeQuota);
        ImageSnapshot.create(topic.name(), id, partitions, configs, this::add);
        if (Topic.hasCollisionChars(topic.name())) {
            namesByCollision.put(Topic.unifyCollisionChars(topic.name()), topic.name());
        }
        return created(image.topic(id).orElseThrow());
    }

    /// Groups, transactions and schemas must work at the memory limit too, so their topics are always created.
    private boolean isCoordinatorTopic(String name, int partitions) {
        return InternalTopics.contains(name)
                && (partitions <= InternalTopics.define(name, Map.of()).partitionCount()
                        || partitions
                                <= InternalTopics.define(name, settings.brokerProperties())
                                        .partitionCount());
    }

    private CreatableTopicResult created(TopicImage topic) {
        int replicationFactor = topic.partitions().getFirst().replicas().size();
        Map<String, String> own = image.configOf(new ConfigResource(ConfigResource.Type.TOPIC, topic.name()));
        return new CreatableTopicResult()
                .setName(topic.name())
                .setTopicId(topic.id())
                .setErrorCode(Errors.NONE.code())
                .setErrorMessage(null)
                .setNumPartitions(topic.partitions().size())
                .setReplicationFactor((short) replicationFactor)
                .setConfigs(describedConfigs.computeIfAbsent(
                        new ConfigInputs(own, replicationFactor), _ -> effectiveConfigs(topic.name())));
    }

    /// Sorted by name (KIP-525).
    private List<CreatableTopicConfigs> effectiveConfigs(String topic) {
        List<CreatableTopicConfigs> configs = new ArrayList<>();
        for (EffectiveSetting setting : settings.effective(catalog, image).topic(topic)) {
            configs.add(new CreatableTopicConfigs()
                    .setName(setting.key().name())
                    .setValue(setting.value())
                    .setReadOnly(setting.key().readOnly())
                    .setIsSensitive(setting.key().sensitive())
                    .setConfigSource(setting.source().id()));
        }
        return configs;
    }

    private void add(Command command) {
        commands.add(command);
        image = image.apply(command);
    }

    private void checkName(String name) {
        if (name.equals(Topic.CLUSTER_METADATA_TOPIC_NAME)) {
            throw new InvalidRequestException("Clients cannot create the topic " + name + ".");
        }
        Topic.validate(name);
        if (image.topic(name).isPresent()) throw new TopicExistsException("Topic '" + name + "' already exists.");
        String colliding = namesByCollision.get(Topic.unifyCollisionChars(name));
        if (Topic.hasCollisionChars(name) && colliding != null) {
            throw new InvalidTopicException("Topic '" + name + "' collides with existing topic: " + colliding);
        }
    }

    private SortedMap<String, String> configs(CreatableTopic topic) {
        SortedMap<String, String> configs = new TreeMap<>();
        List<String> withoutValue = new ArrayList<>();
        for (CreatableTopicConfig config : topic.configs()) {
            if (config.value() == null) {
                withoutValue.add(config.name());
            } else {
                configs.put(config.name(), config.value());
            }
        }
        if (!withoutValue.isEmpty()) {
            throw new InvalidConfigurationException(
                    "Null value not supported for topic configs: " + String.join(",", withoutValue));
        }
        configs.forEach(this::checkConfig);
        TrashSettings.checkSupported(image, configs.keySet());
        InternalTopics.checkConfigs(topic.name(), configs);
        SchemaValidationCheck.check(image, Map.of(), configs);
        catalog.checkTopic(topic.name(), configs);
        new TieringCheck(image, settings, catalog).checkTopic(topic.name(), Uuid.ZERO_UUID, Map.of(), configs);
        return configs;
    }

    private void checkConfig(String name, String value) {
        Optional<String> problem = ConfigValueCheck.problem(catalog, ConfigResource.Type.TOPIC, name, value);
        if (problem.isPresent()) throw new InvalidConfigurationException(problem.get());
    }

    private List<PartitionImage> partitions(CreatableTopic topic, Uuid id) {
        if (!topic.assignments().isEmpty()) return assigned(topic);
        if (topic.replicationFactor() < DEFAULT || topic.replicationFactor() == 0) {
            throw new InvalidReplicationFactorException(
                    "Replication factor must be larger than 0, or -1 to use the default value.");
        }
        if (topic.numPartitions() < DEFAULT || topic.numPartitions() == 0) {
            throw new InvalidPartitionsException("Number of partitions was set to an invalid non-positive value.");
        }
        int count = topic.numPartitions() == DEFAULT ? settings.numPartitions() : topic.numPartitions();
        Members members = settings.members(image);
        int replicationFactor = topic.replicationFactor() == DEFAULT
                ? settings.defaultReplicationFactor(members)
                : topic.replicationFactor();
        try {
            return new NewPartitions(members).placed(0, count, replicationFactor, id.getMostSignificantBits());
        } catch (InvalidReplicationFactorException tooFew) {
            throw new InvalidReplicationFactorException(
                    "Unable to replicate the partition " + replicationFactor + " time(s): " + tooFew.getMessage());
        }
    }

    private List<PartitionImage> assigned(CreatableTopic topic) {
        if (topic.replicationFactor() != DEFAULT) {
            throw new InvalidRequestException(
                    "A manual partition assignment was specified, but replication factor was not set to -1.");
        }
        if (topic.numPartitions() != DEFAULT) {
            throw new InvalidRequestException(
                    "A manual partition assignment was specified, but numPartitions was not set to -1.");
        }
        NewPartitions fresh = new NewPartitions(settings.members(image));
        SortedMap<Integer, PartitionImage> byIndex = new TreeMap<>();
        int replicationFactor =
                topic.assignments().iterator().next().brokerIds().size();
        for (CreatableReplicaAssignment assignment : topic.assignments()) {
            int index = assignment.partitionIndex();
            PartitionImage partition = fresh.assigned(index, assignment.brokerIds(), replicationFactor);
            if (byIndex.put(index, partition) != null) {
                throw new InvalidReplicaAssignmentException(
                        "Found multiple manual partition assignments for partition " + index);
            }
        }
        if (byIndex.firstKey() != 0 || byIndex.lastKey() != byIndex.size() - 1) {
            throw new InvalidReplicaAssignmentException("partitions should be a consecutive 0-based integer sequence");
        }
        return List.copyOf(byIndex.values());
    }

    private long totalPartitions(CreateTopicsRequestData request) {
        long total = 0;
        for (CreatableTopic topic : request.topics()) {
            if (!topic.assignments().isEmpty()) {
                total += topic.assignments().size();
            } else {
                total += topic.numPartitions() == DEFAULT
                        ? settings.numPartitions()
                        : Math.max(0, topic.numPartitions());
            }
        }
        return total;
    }

    /// `.` and `_` are the same character in the names of metrics, so only one of `a.b` and `a_b` can exist.
    private void indexCollisions(CreateTopicsRequestData request) {
        List<String> names = request.topics().stream().map(CreatableTopic::name).toList();
        for (String name : NameCollisions.candidates(names, image.topicsByName().keySet())) {
            if (Topic.hasCollisionChars(name)) namesByCollision.put(Topic.unifyCollisionChars(name), name);
        }
    }

    /// The names that a request has more than once, in the order of their second occurrence.
    static Set<String> repeated(Stream<String> names) {
        Set<String> seen = new HashSet<>();
        return names.filter(name -> !seen.add(name)).collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private static CreatableTopicResult failed(String name, ApiException rejected) {
        ApiError error = ApiError.fromThrowable(rejected);
        return new CreatableTopicResult()
                .setName(name)
                .setErrorCode(error.error().code())
                .setErrorMessage(error.message());
    }
}
