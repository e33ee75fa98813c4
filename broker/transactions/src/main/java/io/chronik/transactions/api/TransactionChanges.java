package io.chronik.transactions.api;

import io.chronik.api.authorization.AdminChange;
import io.chronik.metadata.ClusterImage;
import io.chronik.server.authorization.ChangeReader;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.common.message.WriteTxnMarkersRequestData;
import org.apache.kafka.common.message.WriteTxnMarkersResponseData;
import org.apache.kafka.common.protocol.ApiMessage;

/// Reads for the audit log which transactions a WriteTxnMarkers request from a client has ended.
final class TransactionChanges implements ChangeReader {
    static final ChangeReader READER = new TransactionChanges();

    private TransactionChanges() {}

    @Override
    public Stream<AdminChange> attempted(ApiMessage request, ApiMessage response, ClusterImage before) {
        return markersWritten((WriteTxnMarkersRequestData) request, (WriteTxnMarkersResponseData) response);
    }

    private static Stream<AdminChange> markersWritten(
            WriteTxnMarkersRequestData request, WriteTxnMarkersResponseData response) {
        Map<Long, String> results = new HashMap<>();
        for (var marker : request.markers())
            results.put(marker.producerId(), marker.transactionResult() ? "commit" : "abort");
        return response.markers().stream()
                .flatMap(marker -> marker.topics().stream()
                        .flatMap(topic -> topic.partitions().stream()
                                .map(partition -> AdminChange.of("transaction ended", partition.errorCode())
                                        .with("topic", topic.name())
                                        .with("partition", partition.partitionIndex())
                                        .with("producerId", marker.producerId())
                                        .with("result", results.get(marker.producerId())))));
    }
}
