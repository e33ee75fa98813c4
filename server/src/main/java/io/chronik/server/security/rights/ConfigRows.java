package io.chronik.server.security.rights;

import static io.chronik.server.security.rights.RecordRows.each;
import static io.chronik.server.security.rights.Step.joined;

import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.AlterConfigsRequestData;
import org.apache.kafka.common.message.AlterConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResult;
import org.apache.kafka.common.message.IncrementalAlterConfigsRequestData;
import org.apache.kafka.common.message.IncrementalAlterConfigsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// The permissions that describing and altering configs require: on the topic or group for their configs, and on
/// the cluster for all others.
final class ConfigRows {
    private static final List<Right> DESCRIBE = on(AclOperation.DESCRIBE_CONFIGS);
    private static final List<Right> ALTER = on(AclOperation.ALTER_CONFIGS);

    private ConfigRows() {}

    private static List<Right> on(AclOperation operation) {
        return Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.CLUSTER)
                .map(type -> Right.of(type, operation))
                .toList();
    }

    static Stream<Row<?, ?>> all() {
        return Stream.of(
                describe(),
                alter(),
                alterSome(),
                ClusterRows.needing(AclOperation.DESCRIBE_CONFIGS, ApiKeys.LIST_CONFIG_RESOURCES));
    }

    /// Null for an unknown resource type, which the handler rejects.
    private static @Nullable Ask ask(List<Right> rights, byte type, String name) {
        return switch (ConfigResource.Type.forId(type)) {
            case TOPIC -> rights.get(0).on(name);
            case GROUP -> rights.get(1).on(name);
            case BROKER, BROKER_LOGGER, CLIENT_METRICS -> rights.get(2).onIt();
            case UNKNOWN -> null;
        };
    }

    private static Row<DescribeConfigsRequestData, DescribeConfigsResponseData> describe() {
        return Row.of(
                ApiKeys.DESCRIBE_CONFIGS,
                Step.parts(
                        DESCRIBE,
                        DescribeConfigsRequestData::resources,
                        (part, _) -> ask(DESCRIBE, part.resourceType(), part.resourceName()),
                        false,
                        (answer, refused) -> answer.setResults(joined(
                                answer.results(),
                                each(
                                        refused,
                                        (part, error) -> new DescribeConfigsResult()
                                                .setErrorCode(error.code())
                                                .setErrorMessage(error.message())
                                                .setResourceType(part.resourceType())
                                                .setResourceName(part.resourceName()))))));
    }

    private static Row<AlterConfigsRequestData, AlterConfigsResponseData> alter() {
        return Row.changing(
                ApiKeys.ALTER_CONFIGS,
                Step.parts(
                        ALTER,
                        AlterConfigsRequestData::resources,
                        (part, _) -> ask(ALTER, part.resourceType(), part.resourceName()),
                        false,
                        (answer, refused) -> answer.setResponses(joined(
                                answer.responses(),
                                each(
                                        refused,
                                        (part, error) -> new AlterConfigsResponseData.AlterConfigsResourceResponse()
                                                .setErrorCode(error.code())
                                                .setErrorMessage(error.message())
                                                .setResourceType(part.resourceType())
                                                .setResourceName(part.resourceName()))))));
    }

    private static Row<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData> alterSome() {
        return Row.changing(
                ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                Step.parts(
                        ALTER,
                        IncrementalAlterConfigsRequestData::resources,
                        (part, _) -> ask(ALTER, part.resourceType(), part.resourceName()),
                        false,
                        (answer, refused) -> answer.setResponses(joined(
                                answer.responses(),
                                each(
                                        refused,
                                        (part, error) ->
                                                new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                                                        .setErrorCode(error.code())
                                                        .setErrorMessage(error.message())
                                                        .setResourceType(part.resourceType())
                                                        .setResourceName(part.resourceName()))))));
    }
}
