package io.chronik.bench.load.encoded;

import org.apache.kafka.common.record.internal.CompressionType;

/// What [EncodedProducers] send, with `acks=all`. Each batch of a request is for another partition.
///
/// @param inFlight the most requests of a connection that await their response
/// @param rate requests a second over all connections, or 0 for full speed
public record EncodedLoad(
        int connections,
        int inFlight,
        int batchesPerRequest,
        int recordsPerBatch,
        CompressionType compression,
        int rate) {
    public static final int PARTITIONS = 16;

    /// Many small producers, with one record a request.
    public static EncodedLoad singleRecords(int rate) {
        return new EncodedLoad(200, 1, 1, 1, CompressionType.NONE, rate);
    }

    /// One producer that writes to all partitions in each request.
    public static EncodedLoad batches(int records, CompressionType compression) {
        return new EncodedLoad(1, 5, PARTITIONS, records, compression, 0);
    }

    int recordsPerRequest() {
        return batchesPerRequest * recordsPerBatch;
    }
}
