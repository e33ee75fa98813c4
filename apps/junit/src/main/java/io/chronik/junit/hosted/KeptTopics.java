package io.chronik.junit.hosted;

import io.chronik.metadata.ClusterImage;
import io.chronik.net.ClientRequest;
import io.chronik.net.DelegatingRequest;
import io.chronik.net.RequestHandler;
import io.chronik.protocol.AdminResults;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.common.TopicIdPartition;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.requests.AbstractResponse;

/// Hides from clients that a topic was kept from an earlier test, and emptied. Thread-safe.
final class KeptTopics {
    private final Set<String> replaceable = ConcurrentHashMap.newKeySet();
    private final Set<String> recreated = ConcurrentHashMap.newKeySet();
    private final Map<TopicIdPartition, Long> startOffsets = new ConcurrentHashMap<>();
    private final AtomicInteger replacements = new AtomicInteger();

    /// Lets CreateTopics replace each of these once, unless it has been written to. The test that creates a topic
    /// cannot know that a cached producer has kept it alive.
    void allowReplacing(Collection<String> topics) {
        replaceable.clear();
        replaceable.addAll(topics);
    }

    /// The topics that clients have replaced since the last call.
    Set<String> takeReplaced() {
        Set<String> taken = Set.copyOf(recreated);
        recreated.removeAll(taken);
        return taken;
    }

    /// Moves later fetches up to this offset. OFFSET_OUT_OF_RANGE would fail a consumer that is behind, or would make
    /// it skip the next test's records, depending on its `auto.offset.reset`.
    void onEmptying(TopicIdPartition partition, long startOffset) {
        startOffsets.put(partition, startOffset);
    }

    /// Between a deletion and a creation, a running client would create the topic with the default settings.
    void withoutAutoCreation(Runnable replacement) {
        replacements.incrementAndGet();
        try {
            replacement.run();
        } finally {
            replacements.decrementAndGet();
        }
    }

    void handle(ClientRequest request, RunningNodes nodes, RequestHandler next) {
        ApiMessage data = request.body().data();
        List<String> replaced = new ArrayList<>();
        if (data instanceof FetchRequestData fetch) {
            skipRemovedRecords(fetch, nodes.image());
        } else if (data instanceof MetadataRequestData metadata && replacements.get() > 0) {
            metadata.setAllowAutoTopicCreation(false);
        } else if (data instanceof ProduceRequestData produce) {
            for (var topic : produce.topicData())
                replaceable.remove(Usage.nameOf(topic.name(), topic.topicId(), nodes.image()));
        } else if (data instanceof CreateTopicsRequestData creation && !creation.validateOnly()) {
            for (var topic : creation.topics()) if (replaceable.remove(topic.name())) replaced.add(topic.name());
        }
        recreated.addAll(replaced);
        if (replaced.isEmpty()) next.handle(request);
        else {
            Runnable replacement = () -> {
                AdminResults.errorOf(nodes.admin().deleteTopics(replaced).all());
                handleAndWait(request, next);
            };
            new Thread(request.guarded(() -> withoutAutoCreation(replacement))).start();
        }
    }

    private static void handleAndWait(ClientRequest request, RequestHandler next) {
        CompletableFuture<Boolean> done = new CompletableFuture<>();
        ClientRequest watched = new DelegatingRequest(request) {
            @Override
            public void reply(AbstractResponse response) {
                done.complete(true);
                super.reply(response);
            }

            @Override
            public void fail(Throwable failure) {
                done.complete(true);
                super.fail(failure);
            }
        };
        var closing = request.connection().onClose(() -> done.complete(true));
        request.connection().eventLoop().execute(watched.guarded(() -> next.handle(watched)));
        done.join();
        closing.cancel();
    }

    private void skipRemovedRecords(FetchRequestData fetch, ClusterImage image) {
        for (var topic : fetch.topics()) {
            image.topic(Usage.nameOf(topic.topic(), topic.topicId(), image)).ifPresent(known -> {
                for (var partition : topic.partitions()) {
                    Long startOffset =
                            startOffsets.get(new TopicIdPartition(known.id(), partition.partition(), known.name()));
                    if (startOffset != null && partition.fetchOffset() < startOffset)
                        partition.setFetchOffset(startOffset);
                }
            });
        }
    }
}
