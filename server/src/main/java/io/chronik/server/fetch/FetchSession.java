package io.chronik.server.fetch;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchRequestData.ForgottenTopic;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.FetchMetadata;

/// A consumer's incremental fetch session (KIP-227): the partitions that it reads and what it was last told. The
/// session epoch ensures one request at a time, but they can come from different connections, so the methods are
/// synchronized. None of them blocks.
final class FetchSession {
    /// Estimated heap, rounded up from what `integration-tests/limits.sh` measures.
    private static final long SESSION_BYTES = 300;
    private static final long PARTITION_BYTES = 220;

    /// A partition and the offsets that the client last received for it.
    private static final class Remembered {
        FetchTarget target;
        long highWatermark = -1;
        long logStartOffset = -1;

        Remembered(FetchTarget target) {
            this.target = target;
        }
    }

    private final int id;
    private final boolean usesTopicIds;
    /// In read order. A partition that returned records moves to the end, so none starves.
    private final Map<FetchTarget.Key, Remembered> partitions = new LinkedHashMap<>();
    private long bytes;
    private int nextEpoch = FetchMetadata.nextEpoch(FetchMetadata.INITIAL_EPOCH);

    FetchSession(int id, boolean usesTopicIds, Collection<FetchTarget> targets) {
        this.id = id;
        this.usesTopicIds = usesTopicIds;
        for (FetchTarget target : targets) partitions.put(target.key(), new Remembered(target));
        this.bytes = bytesOf(targets);
    }

    /// The estimated heap of a session for `targets`.
    static long bytesOf(Collection<FetchTarget> targets) {
        long total = SESSION_BYTES;
        for (FetchTarget target : targets) total += bytesOf(target);
        return total;
    }

    private static long bytesOf(FetchTarget target) {
        return PARTITION_BYTES + 2L * target.topic().length();
    }

    synchronized long bytes() {
        return bytes;
    }

    int id() {
        return id;
    }

    synchronized int size() {
        return partitions.size();
    }

    /// Applies an incremental request. Returns NONE, or the error if the request does not match this session.
    synchronized Errors update(FetchRequestData request, boolean requestUsesTopicIds) {
        if (request.sessionEpoch() != nextEpoch) return Errors.INVALID_FETCH_SESSION_EPOCH;
        if (requestUsesTopicIds != usesTopicIds) return Errors.FETCH_SESSION_TOPIC_ID_ERROR;
        nextEpoch = FetchMetadata.nextEpoch(nextEpoch);
        for (FetchTopic topic : request.topics()) {
            for (FetchPartition partition : topic.partitions()) {
                FetchTarget target = FetchTarget.of(topic, partition);
                Remembered known = partitions.get(target.key());
                if (known == null) {
                    partitions.put(target.key(), new Remembered(target));
                    bytes += bytesOf(target);
                } else {
                    known.target = target;
                }
            }
        }
        // Applied last, as in Kafka: a partition that is both requested and forgotten is forgotten.
        for (ForgottenTopic topic : request.forgottenTopicsData()) {
            for (int partition : topic.partitions()) {
                Remembered forgotten =
                        partitions.remove(new FetchTarget.Key(topic.topic(), topic.topicId(), partition));
                if (forgotten != null) bytes -= bytesOf(forgotten.target);
            }
        }
        return Errors.NONE;
    }

    synchronized List<FetchTarget> targets() {
        List<FetchTarget> targets = new ArrayList<>(partitions.size());
        for (Remembered known : partitions.values()) targets.add(known.target);
        return targets;
    }

    /// The results that have changed since the client's last response, or all of them if `all` is set. Records them
    /// as sent.
    synchronized List<FetchedPartition> news(List<FetchedPartition> results, boolean all) {
        List<FetchedPartition> news = new ArrayList<>();
        for (FetchedPartition result : results) {
            Remembered known = partitions.get(result.target().key());
            if (known == null) { // A later request has removed it.
                result.release();
                continue;
            }
            boolean changed = known.highWatermark != result.data().highWatermark()
                    || known.logStartOffset != result.data().logStartOffset();
            if (!all && !changed && !result.urgent() && result.sizeBytes() == 0) continue;
            news.add(result);
            known.highWatermark = result.urgent() ? -1 : result.data().highWatermark();
            known.logStartOffset = result.data().logStartOffset();
            if (result.sizeBytes() > 0) moveToEnd(result.target().key(), known);
        }
        return news;
    }

    private void moveToEnd(FetchTarget.Key key, Remembered known) {
        partitions.remove(key);
        partitions.put(key, known);
    }
}
