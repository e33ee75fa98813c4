package io.chronik.server.authorization.core;

import static io.chronik.server.authorization.PermissionCheck.concat;
import static io.chronik.server.authorization.PermissionCheck.toResponses;

import io.chronik.api.authorization.Permission;
import io.chronik.api.authorization.ResourcePermission;
import io.chronik.metadata.controller.configs.ShareGroupCheck;
import io.chronik.server.authorization.ApiAuthorization;
import io.chronik.server.authorization.AuthorizedRequest;
import io.chronik.server.authorization.PermissionCheck;
import io.chronik.server.authorization.TableNames;
import java.util.List;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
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
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.resource.ResourceType;
import org.jspecify.annotations.Nullable;

/// The permissions that describing and altering configs require: on the topic or group for their configs, and on
/// the cluster for all others.
final class ConfigAuthorization {
    private static final List<Permission> DESCRIBE = on(AclOperation.DESCRIBE_CONFIGS);
    private static final List<Permission> ALTER = on(AclOperation.ALTER_CONFIGS);
    private static final Permission WRITE_TOPIC = Permission.of(ResourceType.TOPIC, AclOperation.WRITE);
    private static final List<Permission> ALTER_AND_WRITE = concat(ALTER, List.of(WRITE_TOPIC));

    private ConfigAuthorization() {}

    private static List<Permission> on(AclOperation operation) {
        return Stream.of(ResourceType.TOPIC, ResourceType.GROUP, ResourceType.CLUSTER)
                .map(type -> Permission.of(type, operation))
                .toList();
    }

    static Stream<ApiAuthorization<?, ?>> all() {
        return Stream.of(
                describe(),
                alter(),
                alterIncrementally(),
                ApiAuthorization.of(
                        ApiKeys.LIST_CONFIG_RESOURCES, PermissionCheck.onCluster(AclOperation.DESCRIBE_CONFIGS)));
    }

    /// Null for an unknown resource type, which the handler rejects.
    private static @Nullable ResourcePermission permissionFor(List<Permission> permissions, byte type, String name) {
        return switch (ConfigResource.Type.forId(type)) {
            case TOPIC -> permissions.get(0).on(name);
            case GROUP -> permissions.get(1).on(name);
            case BROKER, BROKER_LOGGER, CLIENT_METRICS -> permissions.get(2).onCluster();
            case UNKNOWN -> null;
        };
    }

    /// The node writes dead letters and tables as itself, so a config that names one needs a permission on that name.
    private static Errors checkAlter(AuthorizedRequest<?, ?> request, byte type, String name, Stream<ConfigEntry> set) {
        ResourcePermission alter = permissionFor(ALTER, type, name);
        Errors error = alter == null ? Errors.NONE : request.check(alter);
        if (error != Errors.NONE) return error;
        boolean allowed = switch (ConfigResource.Type.forId(type)) {
            case TOPIC ->
                set.allMatch(config -> TableNames.authorize(
                        name,
                        config.name(),
                        config.value(),
                        request.topics().image().get(),
                        request.permissions()));
            case GROUP ->
                set.filter(config -> config.name().equals(ShareGroupCheck.DEAD_LETTER_TOPIC))
                        .map(ConfigEntry::value)
                        .filter(topic -> topic != null && !topic.isBlank())
                        .allMatch(topic -> request.permissions().authorize(WRITE_TOPIC.on(topic.strip())));
            case BROKER, BROKER_LOGGER, CLIENT_METRICS, UNKNOWN -> true;
        };
        return allowed ? Errors.NONE : Errors.TOPIC_AUTHORIZATION_FAILED;
    }

    private static String message(Errors error, Stream<String> configs) {
        return error.message() + (configs.anyMatch(TableNames.SETTING::equals) ? " " + TableNames.RULE : "");
    }

    private static ApiAuthorization<DescribeConfigsRequestData, DescribeConfigsResponseData> describe() {
        return ApiAuthorization.of(
                ApiKeys.DESCRIBE_CONFIGS,
                PermissionCheck.eachPart(
                        DESCRIBE,
                        DescribeConfigsRequestData::resources,
                        (part, _) -> permissionFor(DESCRIBE, part.resourceType(), part.resourceName()),
                        false,
                        (response, rejections) -> response.setResults(concat(
                                response.results(),
                                toResponses(
                                        rejections,
                                        (part, error) -> new DescribeConfigsResult()
                                                .setErrorCode(error.code())
                                                .setErrorMessage(error.message())
                                                .setResourceType(part.resourceType())
                                                .setResourceName(part.resourceName()))))));
    }

    private static ApiAuthorization<AlterConfigsRequestData, AlterConfigsResponseData> alter() {
        return ApiAuthorization.administrative(
                ApiKeys.ALTER_CONFIGS,
                ClusterChanges.READER,
                PermissionCheck.eachPartChecked(
                        ALTER_AND_WRITE,
                        AlterConfigsRequestData::resources,
                        (part, request) -> checkAlter(
                                request,
                                part.resourceType(),
                                part.resourceName(),
                                part.configs().stream().map(config -> new ConfigEntry(config.name(), config.value()))),
                        false,
                        (response, rejections) -> response.setResponses(concat(
                                response.responses(),
                                toResponses(
                                        rejections,
                                        (part, error) -> new AlterConfigsResponseData.AlterConfigsResourceResponse()
                                                .setErrorCode(error.code())
                                                .setErrorMessage(message(
                                                        error,
                                                        part.configs().stream().map(config -> config.name())))
                                                .setResourceType(part.resourceType())
                                                .setResourceName(part.resourceName()))))));
    }

    private static ApiAuthorization<IncrementalAlterConfigsRequestData, IncrementalAlterConfigsResponseData>
            alterIncrementally() {
        return ApiAuthorization.administrative(
                ApiKeys.INCREMENTAL_ALTER_CONFIGS,
                ClusterChanges.READER,
                PermissionCheck.eachPartChecked(
                        ALTER_AND_WRITE,
                        IncrementalAlterConfigsRequestData::resources,
                        (part, request) -> checkAlter(
                                request,
                                part.resourceType(),
                                part.resourceName(),
                                part.configs().stream()
                                        .filter(config -> config.configOperation() != AlterConfigOp.OpType.DELETE.id())
                                        .map(config -> new ConfigEntry(config.name(), config.value()))),
                        false,
                        (response, rejections) -> response.setResponses(concat(
                                response.responses(),
                                toResponses(
                                        rejections,
                                        (part, error) ->
                                                new IncrementalAlterConfigsResponseData.AlterConfigsResourceResponse()
                                                        .setErrorCode(error.code())
                                                        .setErrorMessage(message(
                                                                error,
                                                                part.configs().stream()
                                                                        .map(config -> config.name())))
                                                        .setResourceType(part.resourceType())
                                                        .setResourceName(part.resourceName()))))));
    }
}
