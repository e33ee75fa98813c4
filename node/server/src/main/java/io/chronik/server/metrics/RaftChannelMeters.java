package io.chronik.server.metrics;

import io.chronik.api.metrics.MetricFamilies;
import io.chronik.quorum.transport.MeteredTransport;
import java.util.concurrent.atomic.LongAdder;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ObjectSerializationCache;

/// The Raft requests that this node sends for the metadata quorum, and their responses. Sizes exclude headers.
final class RaftChannelMeters implements MeteredTransport.Meter {
    private static final String PREFIX = "kafka_server_raftchannelmetrics_";

    private final LongAdder requests = new LongAdder();
    private final LongAdder responses = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final LongAdder bytesIn = new LongAdder();

    void collect(MetricFamilies families) {
        families.counter(PREFIX + "request", "Raft requests sent to other voters.")
                .add(requests.sum());
        families.counter(PREFIX + "response", "Raft responses received from other voters.")
                .add(responses.sum());
        families.counter(PREFIX + "outgoing_byte", "Bytes of Raft requests sent, without headers.")
                .add(bytesOut.sum());
        families.counter(PREFIX + "incoming_byte", "Bytes of Raft responses received, without headers.")
                .add(bytesIn.sum());
    }

    @Override
    public void onRequest(ApiMessage request) {
        requests.increment();
        bytesOut.add(sizeBytes(request));
    }

    @Override
    public void onResponse(ApiMessage response) {
        responses.increment();
        bytesIn.add(sizeBytes(response));
    }

    /// 0 for the rare message that its newest version cannot encode, because counting must not stop the quorum.
    private static int sizeBytes(ApiMessage message) {
        try {
            return message.size(new ObjectSerializationCache(), message.highestSupportedVersion());
        } catch (UnsupportedVersionException older) {
            return 0;
        }
    }
}
