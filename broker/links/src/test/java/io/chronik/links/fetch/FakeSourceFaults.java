package io.chronik.links.fetch;

import io.chronik.net.ClientRequest;
import io.chronik.net.DelegatingRequest;
import io.chronik.net.RequestHandler;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.FetchResponse;
import org.apache.kafka.common.requests.MetadataResponse;

/// Makes a real node respond like an old or a broken source, to the clients of certain links.
final class FakeSourceFaults {
    /// Those of Kafka 2.0, which has neither topic ids nor leader epochs in its metadata.
    private static final Map<Short, Short> OLD_VERSIONS =
            Map.of(ApiKeys.FETCH.id, (short) 8, ApiKeys.METADATA.id, (short) 6, ApiKeys.LIST_OFFSETS.id, (short) 3);

    private static final int THROTTLE_MS = 30;

    /// The link with this name sees an old broker.
    static final String OLD_LINK = "old";

    final Set<String> deniedTopics = ConcurrentHashMap.newKeySet();
    /// Topics that can be described, but not read.
    final Set<Uuid> unreadableTopics = ConcurrentHashMap.newKeySet();
    /// A response with one of these topics tells the client to wait, as a quota does.
    final Set<Uuid> throttledTopics = ConcurrentHashMap.newKeySet();

    final Set<Short> oldFetchVersions = ConcurrentHashMap.newKeySet();

    RequestHandler around(RequestHandler node) {
        return new RequestHandler() {
            @Override
            public void handle(ClientRequest asked) {
                String clientId = asked.header().clientId();
                boolean old = clientId.equals("chronik-link-" + OLD_LINK);
                if (old && asked.header().apiKey() == ApiKeys.FETCH)
                    oldFetchVersions.add(asked.header().apiVersion());
                node.handle(new DelegatingRequest(asked) {
                    @Override
                    public void reply(AbstractResponse response) {
                        super.reply(clientId.startsWith("chronik-link-") ? changed(response, old) : response);
                    }
                });
            }

            @Override
            public boolean serves(ApiKeys api, short version) {
                return node.serves(api, version);
            }
        };
    }

    private AbstractResponse changed(AbstractResponse response, boolean old) {
        if (old && response instanceof ApiVersionsResponse versions) {
            ApiVersionsResponseData data = versions.data().duplicate();
            for (var api : data.apiKeys()) api.setMaxVersion(OLD_VERSIONS.getOrDefault(api.apiKey(), api.maxVersion()));
            return new ApiVersionsResponse(data);
        }
        if (response instanceof MetadataResponse metadata) {
            for (var topic : metadata.data().topics()) {
                if (deniedTopics.contains(topic.name())) topic.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
            }
        }
        if (response instanceof FetchResponse fetch) {
            for (var topic : fetch.data().responses()) {
                if (throttledTopics.contains(topic.topicId())) fetch.maybeSetThrottleTimeMs(THROTTLE_MS);
                if (unreadableTopics.contains(topic.topicId()))
                    topic.partitions().forEach(each -> each.setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
            }
        }
        return response;
    }
}
