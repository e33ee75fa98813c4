package io.chronik.bench.load.encoded;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ProduceRequest;
import org.apache.kafka.common.requests.RequestHeader;

/// A Produce request with its size prefix. All have the same correlation id, so sending one copies nothing.
///
/// @param valueBytes of all its records, before compression
record EncodedRequest(ByteBuffer frame, long valueBytes) {
    private static final short VERSION = 11;
    private static final RequestHeader HEADER = new RequestHeader(ApiKeys.PRODUCE, VERSION, "bench", 0);

    static EncodedRequest of(String topic, int firstPartition, EncodedLoad load, Supplier<byte[]> values) {
        List<PartitionProduceData> partitions = new ArrayList<>();
        long valueBytes = 0;
        for (int batch = 0; batch < load.batchesPerRequest(); batch++) {
            SimpleRecord[] records = new SimpleRecord[load.recordsPerBatch()];
            for (int i = 0; i < records.length; i++) {
                byte[] value = values.get();
                valueBytes += value.length;
                records[i] = new SimpleRecord(System.currentTimeMillis(), null, value);
            }
            partitions.add(new PartitionProduceData()
                    .setIndex((firstPartition + batch) % EncodedLoad.PARTITIONS)
                    .setRecords(MemoryRecords.withRecords(
                            Compression.of(load.compression()).build(), records)));
        }
        ProduceRequestData data = new ProduceRequestData().setAcks((short) -1).setTimeoutMs(30_000);
        data.topicData().add(new TopicProduceData().setName(topic).setPartitionData(partitions));
        ByteBuffer body = new ProduceRequest(data, VERSION).serializeWithHeader(HEADER);
        ByteBuffer frame = ByteBuffer.allocateDirect(Integer.BYTES + body.remaining());
        return new EncodedRequest(frame.putInt(body.remaining()).put(body).flip(), valueBytes);
    }

    /// Throws unless every batch was accepted.
    static void checkResponse(ByteBuffer response) {
        for (Errors error :
                AbstractResponse.parseResponse(response, HEADER).errorCounts().keySet()) {
            if (error != Errors.NONE) throw new IllegalStateException("produce failed: " + error);
        }
    }
}
