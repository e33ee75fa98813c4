package io.chronik.admin;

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

/// Single requests to single nodes, for what Kafka's admin client cannot ask. One thread at a time.
public final class NodeClient implements AutoCloseable {
    private final Metrics metrics = new Metrics();
    private final NetworkClient client;
    private final int timeoutMs;

    /// `properties` are those of an admin client. Connects to a node when that is first asked.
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

    /// Asks once.
    public <T extends AbstractResponse> T send(Node node, AbstractRequest.Builder<?> request, Class<T> answer) {
        try {
            if (!NetworkClientUtils.awaitReady(client, node, Time.SYSTEM, timeoutMs))
                throw new IOException("connection timed out");
            var sent = client.newClientRequest(node.idString(), request, Time.SYSTEM.milliseconds(), true);
            return answer.cast(
                    NetworkClientUtils.sendAndReceive(client, sent, Time.SYSTEM).responseBody());
        } catch (IOException e) {
            client.close(node.idString());
            throw new Failure("node " + node.id() + " is not responding", new NetworkException(e));
        } catch (ApiException e) {
            throw new Failure(AdminResults.reason(e), e);
        }
    }

    /// Throws what an answer's `errorCode` says `about` something, unless it is none.
    public static void check(short errorCode, @Nullable String message, Object about) {
        if (errorCode == Errors.NONE.code()) return;
        ApiException error = Errors.forCode(errorCode).exception(message);
        throw new Failure(about + ": " + AdminResults.reason(error), error);
    }

    @Override
    public void close() {
        client.close();
        metrics.close();
    }
}
