package io.chronik.protocol;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import org.apache.kafka.clients.ApiVersions;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.DefaultHostResolver;
import org.apache.kafka.clients.ManualMetadataUpdater;
import org.apache.kafka.clients.NetworkClient;
import org.apache.kafka.clients.NetworkClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractRequest;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.internals.LogContext;
import org.jspecify.annotations.Nullable;

/// Sends individual requests to specific nodes, for what Kafka's admin client does not offer. Not thread-safe.
public final class NodeClient implements AutoCloseable {
    private final Metrics metrics = new Metrics();
    private final NetworkClient client;
    private final int timeoutMs;

    /// `properties` are admin client properties. A connection is opened on the first request to its node.
    public NodeClient(Map<String, Object> properties) {
        Map<String, Object> all = new HashMap<>(properties);
        all.put(AdminClientConfig.METADATA_RECOVERY_STRATEGY_CONFIG, "none");
        all.put(AdminClientConfig.RECONNECT_BACKOFF_MS_CONFIG, 0);
        all.put(AdminClientConfig.RECONNECT_BACKOFF_MAX_MS_CONFIG, 0);
        all.put(AdminClientConfig.RECEIVE_BUFFER_CONFIG, -1);
        AdminClientConfig config = new AdminClientConfig(all);
        timeoutMs = config.getInt(AdminClientConfig.REQUEST_TIMEOUT_MS_CONFIG);
        client = ClientUtils.createNetworkClient(
                config,
                config.getList(AdminClientConfig.BOOTSTRAP_SERVERS_CONFIG),
                config.getString(AdminClientConfig.CLIENT_ID_CONFIG),
                metrics,
                "wire",
                new LogContext(),
                new ApiVersions(),
                Time.SYSTEM,
                1,
                timeoutMs,
                null,
                new ManualMetadataUpdater(),
                new DefaultHostResolver(),
                null,
                null);
    }

    /// Sends the request and waits for the response. Does not retry.
    public <T extends AbstractResponse> T send(Node node, AbstractRequest.Builder<?> request, Class<T> responseType) {
        try {
            if (!NetworkClientUtils.awaitReady(client, node, Time.SYSTEM, timeoutMs))
                throw new IOException("connection timed out");
            var sent = client.newClientRequest(node.idString(), request, Time.SYSTEM.milliseconds(), true);
            return responseType.cast(
                    NetworkClientUtils.sendAndReceive(client, sent, Time.SYSTEM).responseBody());
        } catch (IOException e) {
            client.close(node.idString());
            throw new Failure("node " + node.id() + " is not responding", new NetworkException(e));
        } catch (ApiException e) {
            throw new Failure(AdminResults.reason(e), e);
        }
    }

    /// Throws a [Failure] about `subject` unless `errorCode` is NONE.
    public static void check(short errorCode, @Nullable String message, Object subject) {
        if (errorCode == Errors.NONE.code()) return;
        ApiException error = Errors.forCode(errorCode).exception(message);
        throw new Failure(subject + ": " + AdminResults.reason(error), error);
    }

    @Override
    public void close() {
        client.close();
        metrics.close();
    }
}
