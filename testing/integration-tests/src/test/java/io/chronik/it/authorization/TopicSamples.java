package io.chronik.it.authorization;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsRequestData.DescribeConfigsResource;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData;
import org.apache.kafka.common.message.DescribeTopicPartitionsRequestData.TopicRequest;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.ListConfigResourcesRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;

/// Topics and settings.
final class TopicSamples {
    private static final int FIRST_WITHOUT_CREATING = 4;
    private static final int FIRST_DELETE_BY_ID = 6;
    private static final int FIRST_METADATA_BY_ID = 12;

    private TopicSamples() {}

    static Stream<Sample> all() {
        return Stream.of(
                Sample.of(
                        ApiKeys.METADATA,
                        "of all topics",
                        (_, version) -> operations(
                                new MetadataRequestData().setTopics(version == 0 ? List.of() : null), version)),
                Sample.of(
                        ApiKeys.METADATA,
                        "by name",
                        (_, version) -> operations(
                                new MetadataRequestData()
                                        .setAllowAutoTopicCreation(version < FIRST_WITHOUT_CREATING)
                                        .setTopics(Fixtures.TOPICS.stream()
                                                .map(topic -> new MetadataRequestTopic().setName(topic))
                                                .toList()),
                                version)),
                Sample.of(
                        ApiKeys.METADATA,
                        "of one hidden topic",
                        (_, version) -> operations(
                                new MetadataRequestData()
                                        .setTopics(List.of(new MetadataRequestTopic().setName("hidden"))),
                                version)),
                Sample.of(
                                ApiKeys.METADATA,
                                "by id",
                                (world, version) -> operations(
                                        new MetadataRequestData()
                                                .setTopics(Stream.of("open", "hidden", "unknown")
                                                        .map(topic -> new MetadataRequestTopic()
                                                                .setName(null)
                                                                .setTopicId(world.id(topic)))
                                                        .toList()),
                                        version))
                        .from(FIRST_METADATA_BY_ID),
                Sample.of(
                        ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                        "of all topics",
                        (_, _) -> new DescribeTopicPartitionsRequestData()),
                Sample.of(
                        ApiKeys.DESCRIBE_TOPIC_PARTITIONS,
                        "by name",
                        (_, _) -> new DescribeTopicPartitionsRequestData()
                                .setTopics(Fixtures.TOPICS.stream()
                                        .map(topic -> new TopicRequest().setName(topic))
                                        .toList())),
                Sample.of(ApiKeys.CREATE_TOPICS, (world, _) -> {
                    CreateTopicsRequestData request =
                            new CreateTopicsRequestData().setTimeoutMs(10_000).setValidateOnly(true);
                    for (String name : List.of("open-new", world.fresh()))
                        request.topics()
                                .add(new CreatableTopic()
                                        .setName(name)
                                        .setNumPartitions(1)
                                        .setReplicationFactor((short) 1));
                    return request;
                }),
                Sample.of(ApiKeys.CREATE_PARTITIONS, (_, _) -> {
                    CreatePartitionsRequestData request = new CreatePartitionsRequestData()
                            .setTimeoutMs(10_000)
                            .setValidateOnly(true);
                    Fixtures.TOPICS.forEach(topic -> request.topics()
                            .add(new CreatePartitionsTopic()
                                    .setName(topic)
                                    .setCount(2)
                                    .setAssignments(null)));
                    return request;
                }),
                Sample.of(
                        ApiKeys.DESCRIBE_CONFIGS,
                        (_, _) -> new DescribeConfigsRequestData()
                                .setResources(Stream.of(
                                                resource(ConfigResource.Type.TOPIC, "open"),
                                                resource(ConfigResource.Type.TOPIC, "hidden"),
                                                resource(ConfigResource.Type.GROUP, "hidden-group"),
                                                resource(ConfigResource.Type.BROKER, "1"))
                                        .map(one -> new DescribeConfigsResource()
                                                .setResourceType(one.type().id())
                                                .setResourceName(one.name())
                                                .setConfigurationKeys(List.of()))
                                        .toList())),
                Sample.of(ApiKeys.ALTER_CONFIGS, (_, _) -> {
                    AlterConfigsRequestData request = new AlterConfigsRequestData().setValidateOnly(true);
                    for (ConfigResource one : changed())
                        request.resources()
                                .add(new AlterConfigsRequestData.AlterConfigsResource()
                                        .setResourceType(one.type().id())
                                        .setResourceName(one.name()));
                    return request;
                }),
                Sample.of(ApiKeys.INCREMENTAL_ALTER_CONFIGS, (_, _) -> {
                    IncrementalAlterConfigsRequestData request =
                            new IncrementalAlterConfigsRequestData().setValidateOnly(true);
                    for (ConfigResource one : changed())
                        request.resources()
                                .add(new IncrementalAlterConfigsRequestData.AlterConfigsResource()
                                        .setResourceType(one.type().id())
                                        .setResourceName(one.name()));
                    return request;
                }),
                Sample.of(ApiKeys.LIST_CONFIG_RESOURCES, (_, _) -> new ListConfigResourcesRequestData()));
    }

    /// Must run last, because the topics that these create and delete are briefly visible to others.
    static Stream<Sample> last() {
        return Stream.of(
                Sample.of(ApiKeys.DELETE_TOPICS, (world, version) -> delete(world.freshTopic(), version)),
                Sample.of(
                        ApiKeys.DELETE_TOPICS, "that is not there", (world, version) -> delete(world.fresh(), version)),
                Sample.of(
                                ApiKeys.DELETE_TOPICS,
                                "by id",
                                (world, _) -> new DeleteTopicsRequestData()
                                        .setTimeoutMs(10_000)
                                        .setTopics(List.of(new DeleteTopicState()
                                                .setName(null)
                                                .setTopicId(world.id(world.freshTopic())))))
                        .from(FIRST_DELETE_BY_ID),
                Sample.of(
                                ApiKeys.DELETE_TOPICS,
                                "of an unknown id",
                                (world, _) -> new DeleteTopicsRequestData()
                                        .setTimeoutMs(10_000)
                                        .setTopics(List.of(new DeleteTopicState()
                                                .setName(null)
                                                .setTopicId(world.id("unknown")))))
                        .from(FIRST_DELETE_BY_ID),
                Sample.of(
                        ApiKeys.METADATA,
                        "creating a topic",
                        (world, version) -> operations(
                                new MetadataRequestData()
                                        .setAllowAutoTopicCreation(true)
                                        .setTopics(List.of(new MetadataRequestTopic().setName(world.fresh()))),
                                version)));
    }

    private static DeleteTopicsRequestData delete(String name, int version) {
        DeleteTopicsRequestData request = new DeleteTopicsRequestData().setTimeoutMs(10_000);
        return version < FIRST_DELETE_BY_ID
                ? request.setTopicNames(List.of(name))
                : request.setTopics(List.of(new DeleteTopicState().setName(name)));
    }

    private static MetadataRequestData operations(MetadataRequestData request, int version) {
        return request.setIncludeTopicAuthorizedOperations(version >= 8)
                .setIncludeClusterAuthorizedOperations(version >= 8 && version <= 10);
    }

    private static ConfigResource resource(ConfigResource.Type type, String name) {
        return new ConfigResource(type, name);
    }

    private static List<ConfigResource> changed() {
        return List.of(
                resource(ConfigResource.Type.TOPIC, "open"),
                resource(ConfigResource.Type.TOPIC, "hidden"),
                resource(ConfigResource.Type.GROUP, "hidden-group"),
                resource(ConfigResource.Type.BROKER, "1"));
    }
}
