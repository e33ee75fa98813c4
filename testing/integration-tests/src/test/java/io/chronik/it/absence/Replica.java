package io.chronik.it.absence;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.chronik.it.cluster.ClusterProcess;
import io.chronik.it.wire.RawKafka;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.ControlRecordType;
import org.apache.kafka.common.record.internal.Record;
import org.apache.kafka.common.record.internal.RecordBatch;
import org.apache.kafka.common.record.internal.Records;
import org.apache.kafka.common.requests.FetchResponse;

/// What one node has of a partition up to its high watermark, with aborted records and markers. It is fetched from
/// that node, because its files may be in the middle of a compaction.
///
/// @param endOffset of the last batch
public record Replica(List<Entry> entries, long endOffset) {
    private static final int FETCH_BY_NAME = 12;
    private static final int MAX_BYTES = 8 << 20;

    public enum Kind {
        VALUE,
        TOMBSTONE,
        COMMIT,
        ABORT
    }

    /// @param horizonMs when a tombstone or marker expires, once it has been compacted
    public record Entry(long offset, Kind kind, String key, OptionalLong horizonMs) {}

    /// Throws a `KafkaException` while the node does not serve the partition.
    public static Replica read(ClusterProcess cluster, int node, TopicPartition partition) {
        List<Entry> entries = new ArrayList<>();
        long nextOffset = 0;
        try (RawKafka kafka = cluster.raw(node)) {
            for (long fetched = -1; fetched < nextOffset; ) {
                fetched = nextOffset;
                for (RecordBatch batch : fetch(kafka, partition, fetched).batches()) {
                    for (Record record : batch) entries.add(entry(batch, record));
                    nextOffset = batch.nextOffset();
                }
            }
        }
        return new Replica(entries, nextOffset);
    }

    private static Records fetch(RawKafka kafka, TopicPartition partition, long offset) {
        var request = new FetchRequestData()
                .setMaxBytes(MAX_BYTES)
                .setTopics(List.of(new FetchRequestData.FetchTopic()
                        .setTopic(partition.topic())
                        .setPartitions(List.of(new FetchRequestData.FetchPartition()
                                .setPartition(partition.partition())
                                .setFetchOffset(offset)
                                .setPartitionMaxBytes(MAX_BYTES)))));
        FetchResponseData response = kafka.wire().call(ApiKeys.FETCH, FETCH_BY_NAME, request, FetchResponseData.class);
        Errors.forCode(response.errorCode()).maybeThrow();
        var data = response.responses().getFirst().partitions().getFirst();
        Errors.forCode(data.errorCode()).maybeThrow();
        return FetchResponse.recordsOrFail(data);
    }

    private static Entry entry(RecordBatch batch, Record record) {
        Kind kind = record.hasValue() ? Kind.VALUE : Kind.TOMBSTONE;
        if (batch.isControlBatch())
            kind = ControlRecordType.parse(record.key()) == ControlRecordType.ABORT ? Kind.ABORT : Kind.COMMIT;
        return new Entry(record.offset(), kind, ISO_8859_1.decode(record.key()).toString(), batch.deleteHorizonMs());
    }

    public List<Entry> withKey(String key) {
        return entries.stream().filter(entry -> entry.key.equals(key)).toList();
    }

    /// Whether a compaction has removed something at or after `offset`.
    boolean isCompactedFrom(long offset) {
        return entries.stream().filter(entry -> entry.offset >= offset).count() < endOffset - offset;
    }
}
