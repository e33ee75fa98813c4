package io.chronik.admin.carrier;

import io.chronik.base.SchemaBinding;
import io.chronik.protocol.Failure;
import io.chronik.protocol.JsonObject;
import io.chronik.protocol.NodeClient;
import io.chronik.protocol.extension.BootstrapConnection;
import io.chronik.schemas.protocol.RegistryRequest;
import io.chronik.schemas.protocol.RegistryResponse;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.DescribeClusterRequestData;
import org.apache.kafka.common.message.DescribeClusterResponseData;
import org.apache.kafka.common.message.DescribeConfigsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.DescribeConfigsRequest;
import org.apache.kafka.common.requests.DescribeConfigsResponse;
import org.jspecify.annotations.Nullable;

/// Sends requests to the schema registry of a cluster, through the first bootstrap server that responds. It
/// connects on first use. Thread-safe; requests are sent one at a time.
public final class RegistryConnection implements AutoCloseable {
    /// Longer than a node retries a request across a failover.
    private static final int TIMEOUT_MS = 30_000;

    private final BootstrapConnection connection;
    private final @Nullable Consumer<String> warnings;
    private final Set<String> assumedTopics = new HashSet<>();

    /// `properties` are admin client properties, including TLS and SASL.
    public RegistryConnection(Map<String, Object> properties) {
        this(properties, null);
    }

    /// @param warnings hears of each topic whose schema context is assumed. If it is null, none is.
    public RegistryConnection(Map<String, Object> properties, @Nullable Consumer<String> warnings) {
        this.warnings = warnings;
        connection = new BootstrapConnection(properties, TIMEOUT_MS);
    }

    /// Whether `failure` means that the broker has no built-in schema registry.
    public static boolean isUnsupported(Failure failure) {
        return failure.getCause() instanceof UnsupportedVersionException;
    }

    /// Blocks until the response arrives. An error of the registry's API is returned as a response.
    ///
    /// @throws Failure if no broker responds, authentication fails, or the broker [has no registry][#isUnsupported]
    public synchronized RegistryResponse send(RegistryRequest request) {
        DescribeClusterRequestData carrier = RegistryCodec.EXTENSION.request(request);
        try {
            boolean isRead = request.method().equals("GET");
            RegistryResponse response =
                    responseIn(isRead ? connection.sendToAny(carrier) : connection.sendOnce(carrier));
            if (response.status() != 404) return response;
            return BindingRequest.topicOf(request).map(this::bindingByConfigs).orElse(response);
        } catch (Failure failure) {
            throw isUnsupported(failure) ? noRegistry() : failure;
        }
    }

    /// A node of an earlier release does not know the [BindingRequest].
    private RegistryResponse bindingByConfigs(String topic) {
        var request = new DescribeConfigsRequestData()
                .setResources(List.of(new DescribeConfigsRequestData.DescribeConfigsResource()
                        .setResourceType(ConfigResource.Type.TOPIC.id())
                        .setResourceName(topic)
                        .setConfigurationKeys(SchemaBinding.SETTINGS)));
        var result = connection
                .sendToSame(new DescribeConfigsRequest.Builder(request), DescribeConfigsResponse.class)
                .data()
                .results()
                .getFirst();
        if (result.errorCode() == Errors.TOPIC_AUTHORIZATION_FAILED.code()) return bindingWithoutConfigs(topic);
        if (result.errorCode() != Errors.UNKNOWN_TOPIC_OR_PARTITION.code())
            NodeClient.check(result.errorCode(), result.errorMessage(), "the settings of the topic " + topic);
        Map<String, String> own = new HashMap<>();
        for (var config : result.configs()) {
            if (config.configSource() == DescribeConfigsResponse.ConfigSource.TOPIC_CONFIG.id())
                own.put(config.name(), config.value());
        }
        return BindingRequest.response(own);
    }

    /// The list of contexts lacks those in which the user may read nothing, so even a single one proves nothing.
    private RegistryResponse bindingWithoutConfigs(String topic) {
        String reason = "the schema context of the topic " + topic + " is unknown: the node at " + connection.address()
                + " runs an earlier release, which tells it only with DESCRIBE_CONFIGS on the topic";
        RegistryResponse contexts = send(RegistryRequest.of("GET", "contexts"));
        if (!contexts.isOk()) return contexts;
        if (warnings == null || JsonObject.scalars(contexts.body()).size() > 1)
            return RegistryResponse.error(403, reason);
        if (assumedTopics.add(topic)) warnings.accept(reason + "; using the default context");
        return BindingRequest.response(Map.of());
    }

    private RegistryResponse responseIn(DescribeClusterResponseData carrier) {
        NodeClient.check(carrier.errorCode(), carrier.errorMessage(), "the schema registry at " + connection.address());
        return RegistryCodec.EXTENSION.responseIn(carrier).orElseThrow(this::noRegistry);
    }

    private Failure noRegistry() {
        String message =
                "the broker at " + connection.address() + " has no built-in schema registry: it is Apache Kafka,"
                        + " an older Chronik, or has chronik.registry.enable=false";
        return new Failure(message, new UnsupportedVersionException(message));
    }

    @Override
    public synchronized void close() {
        connection.close();
    }
}
